/** Replaces the AWS SDK's client if the project lacks it. It covers only what the S3 constructs use. */
const { request } = require('./request.cjs');

exports.CloudFormation = class CloudFormation {
  constructor({ endpoint } = {}) {
    this.endpoint = endpoint;
  }

  async describeStacks(input) {
    const xml = await query(this, 'DescribeStacks', input);
    const { StackStatus, StackStatusReason, RootId } = parseElements(xml);
    const [, parameters = ''] = /<Parameters>(.*)<\/Parameters>/s.exec(xml) ?? [];
    return { Stacks: [{ StackStatus, StackStatusReason, RootId, Parameters: parseMembers(parameters) }] };
  }

  async getTemplate(input) {
    return parseElements(await query(this, 'GetTemplate', input));
  }

  async describeStackEvents(input) {
    const events = parseMembers(await query(this, 'DescribeStackEvents', input));
    return { StackEvents: events.map((event) => ({ ...event, Timestamp: new Date(event.Timestamp) })) };
  }

  async listStackResources(input) {
    return { StackResourceSummaries: parseMembers(await query(this, 'ListStackResources', input)) };
  }
};

/** A local stack responds with one page. */
async function query({ endpoint }, Action, { StackName }) {
  const body = new URLSearchParams({ Action, Version: '2010-05-15', StackName });
  return (await request('cloudformation', '/', { method: 'POST', body, endpoint })).xml;
}

const parseMembers = (xml) => xml.split('<member>').slice(1).map(parseElements);

function parseElements(xml) {
  const decode = (text) => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
  return Object.fromEntries([...xml.matchAll(/<(\w+)>([^<]*)<\//g)].map(([, name, text]) => [name, decode(text)]));
}
