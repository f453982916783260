// Is the part of RoundTripsTest for JavaScript. Its arguments are a URL, a prefix, a seed and a number of values.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { Folkmoot } from '../../main/dist/share/clients/folkmoot.mjs';

const [url, prefix, seed, count] = process.argv.slice(2);
const TEXTS = ['', 'a', 'null', '1', '"\\\n\0', 'größe😀', '\ud800', '__proto__', '1234567890123456789'];
class Wallet {
  #balance = 5;

  get balance() {
    return this.#balance;
  }
}
const FLAWS = [new Wallet(), [undefined], () => 1, Symbol('a'), /a/, new Error('a'), new Uint8Array(1), new Date(NaN), NaN];

let draws = 0;
const bytes = () => createHash('sha256').update(`${seed} ${draws++}`).digest();

/**
 * @template T
 * @param {T[]} choices
 */
const oneOf = (choices) => choices[bytes()[0] % choices.length];

/**
 * @param {number} depth
 * @returns {unknown}
 */
function sound(depth) {
  if (depth > 0 && oneOf([true, true, false])) {
    const items = Array.from({ length: oneOf([0, 1, 2, 3]) }, () => sound(depth - 1));
    return oneOf([items, Object.fromEntries(items.map((item) => [oneOf(TEXTS), item]))]);
  }
  const double = bytes().readDoubleBE();
  const large = 2n ** 53n + bytes().readBigUInt64BE();
  return oneOf([null, true, oneOf(TEXTS), -0, Number.isFinite(double) ? double : 0.1, large, -large, Number(large)]);
}

assert.throws(() => new Folkmoot([url], { keySpace: 'shop' }), /keySpace is none of the options/);
const store = new Folkmoot([url], { timeoutMs: 120_000 });
for (let number = 0; number < Number(count); number++) {
  await store.put(`${prefix}/copy/${number}`, (await store.get(`${prefix}/original/${number}`)).json.value);
  const key = `${prefix}/own/${number}/`;
  const isSound = number % 3 !== 0;
  const value = [sound(3), isSound ? sound(0) : FLAWS[(number / 3) % FLAWS.length]];
  try {
    await store.put(key, value);
  } catch (refusal) {
    if (isSound || !(refusal instanceof TypeError)) throw refusal;
    assert.equal(await store.get(key), null);
    continue;
  }
  const transaction = JSON.stringify({ then: [{ get: { key } }] });
  const backs = [
    (await store.get(key)).json,
    (await store.call('GET', '/v1/keyspaces/default/keys', undefined, { prefix: key })).json.items[0],
    (await store.call('POST', '/v1/keyspaces/default/txn', transaction)).json.results[0].get,
  ];
  for await (const event of store.watch(key, '0')) {
    if (event.type !== 'put') continue;
    backs.push(event.json);
    break;
  }
  for (const back of backs) assert.deepEqual(back.value, value);
}
