import type { Channel } from 'node:diagnostics_channel';

/**
 * Returns a diagnostics channel that lasts as long as the process.
 *
 * Node.js garbage-collects a channel that has no subscribers. Node.js 20 unregisters its name some time later, even if
 * a new channel has taken that name by then. The new channel's subscribers would then receive nothing.
 */
export function getPersistentChannel(name: string): Channel {
  const channel = process.getBuiltinModule('diagnostics_channel').channel(name);
  if (!channel.hasSubscribers) channel.subscribe(() => undefined);
  return channel;
}
