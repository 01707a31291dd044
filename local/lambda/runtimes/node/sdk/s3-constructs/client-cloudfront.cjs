/** Replaces the AWS SDK's client if the project lacks it. It covers only what `BucketFolder` uses. */
const { request } = require('./request.cjs');

const escapeXml = (text) => text.replace(/[<&]/g, (character) => `&#${character.charCodeAt(0)};`);

async function send(path, options) {
  const read = await request('cloudfront', `/2020-05-31/distribution/${path}`, options);
  return { Invalidation: { Id: read('Id'), Status: read('Status') } };
}

exports.CloudFront = class CloudFront {
  /** An emulator has no caches, so origin paths do not matter. The folder then invalidates its prefix. */
  async getDistributionConfig() {
    return {};
  }

  async createInvalidation({ DistributionId, InvalidationBatch: { CallerReference, Paths } }) {
    const items = Paths.Items.map((path) => `<Path>${escapeXml(path)}</Path>`).join('');
    const body =
      '<InvalidationBatch xmlns="http://cloudfront.amazonaws.com/doc/2020-05-31/">' +
      `<Paths><Quantity>${Paths.Quantity}</Quantity><Items>${items}</Items></Paths>` +
      `<CallerReference>${CallerReference}</CallerReference></InvalidationBatch>`;
    return send(`${DistributionId}/invalidation`, { method: 'POST', body });
  }

  async getInvalidation({ DistributionId, Id }) {
    return send(`${DistributionId}/invalidation/${Id}`);
  }
};
