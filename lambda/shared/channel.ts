import type { Channel } from 'node:diagnostics_channel';

/**
 * A diagnostics channel that lasts as long as the process.
 *
 * Node.js collects a channel without subscribers as garbage. Node.js 20 forgets its name some time later,
 * even if a new channel has that name by then. The subscribers of the new channel would hear nothing.
 */
export function lastingChannel(name: string): Channel {
  const channel = process.getBuiltinModule('diagnostics_channel').channel(name);
  if (!channel.hasSubscribers) channel.subscribe(() => undefined);
  return channel;
}
