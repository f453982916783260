// Runs the commands of ClientProcess with the JavaScript client.

import { createInterface } from 'node:readline';
import { Folkmoot, FolkmootError } from '../../main/dist/share/clients/folkmoot.mjs';

let store;
const value = (found) => (found ? JSON.stringify(found.json.value) : 'missing');
const decode = (word) =>
  word === '<unset>' ? undefined : word.replace(/<([0-9a-f]{4})>/g, (_, code) => String.fromCharCode(parseInt(code, 16)));
const commands = {
  connect(urls, keyspace, millis, keys, token, ca) {
    const options = { keyspace, token, ca, timeoutMs: Number(millis), idempotencyKeys: keys === 'true' };
    store = new Folkmoot(urls.split(','), options);
    return 'connected';
  },
  get: async (key) => value(await store.get(key, { consistency: 'session' })),
  put: async (key, json, name, text) => (await store.put(key, JSON.parse(json), {}, name && { [name]: text })).status,
  copy: async (key) => (await store.put(key, (await store.get(key)).json.value)).status,
  delete: async (key) => ((await store.delete(key)) ? 'deleted' : 'missing'),
  increment: async (key) => value(await store.increment(key)),
  async call(method, path, body, name, text) {
    const answer = await store.call(method, path, body, name && { [name]: text });
    return `${answer.status} ${answer.json.items?.length ?? 0}`;
  },
  async share(prefix) {
    const works = async (key) => {
      await store.put(key, key);
      const answers = await Promise.all(Array.from({ length: 10 }, () => store.get(key)));
      return answers.every((answer) => answer.json.value === key);
    };
    return (await Promise.all(Array.from({ length: 8 }, (_, number) => works(prefix + number)))).filter(Boolean).length;
  },
  async watch(prefix, after) {
    for await (const event of store.watch(prefix, after || undefined)) {
      if (event.type === 'delete') break;
      if (event.type === 'put') console.log(`${event.json.key}=${value(event)}`);
    }
    return 'ended';
  },
};

process.on('warning', (warning) => warning.name === 'FolkmootWarning' && console.log(`warning: ${warning.message}`));
for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...words] = line.split('\t').map(decode);
  try {
    console.log(String(await commands[command](...words)));
  } catch (error) {
    if (error instanceof FolkmootError) console.log(`${error.answer.status} ${error.code} ${error.outcome}`);
    else console.log(error.message.includes('secret') ? error.message : 'invalid');
  }
}
