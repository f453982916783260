// Reads the headers that a user has typed, and finds those that the browser would not send.
import { addressOf } from './streams.js';

/** A browser sends these to any origin. */
const SAFE = ['accept', 'accept-language', 'content-language', 'range'];

/** @type {(text: string) => string[]} */
const linesOf = (text) => text.split('\n').filter((line) => line.trim());

/** @type {(line: string) => string[]} */
function headerOf(line) {
  const [name, ...value] = line.split(':');
  return [name.trim(), value.join(':').trim()];
}

/** @type {(text: string) => string[][]} */
export const headersOf = (text) => linesOf(text).map(headerOf);

/** @type {(line: string, allowed: ?string[]) => string} */
function faultOfLine(line, allowed) {
  const [name, value] = headerOf(line);
  const malformed = `"${line}" is no header. Write a name, a colon and a value in ASCII, as in If-Match: "17".`;
  if (!line.includes(':')) return malformed;
  try {
    if (!new Request('.', { headers: [[name, value]] }).headers.has(name))
      return `A browser lets no page set "${line}". Use the curl command.`;
  } catch {
    return malformed;
  }
  if (!allowed || allowed.includes(name.toLowerCase())) return '';
  return `Nodes know no header ${name}, so the browser sends it only to the node of this page. Check its spelling.`;
}

/**
 * Returns the headers that a node at another origin accepts, or null if no such rule applies or it is not known.
 * A browser hides that answer of another origin, so the node of the page is asked.
 * @type {(node: string) => Promise<?string[]>}
 */
async function allowedAt(node) {
  if (new URL(addressOf(node) ?? '.', location.href).origin === location.origin) return null;
  const answer = await fetch('.', { method: 'OPTIONS', signal: AbortSignal.timeout(2000) }).catch(() => null);
  return answer?.headers.get('Access-Control-Allow-Headers')?.toLowerCase().split(', ').concat(SAFE) ?? null;
}

/**
 * Says why the browser would not send these headers to a node, if it would not.
 * @type {(text: string, node: string) => Promise<string|undefined>}
 */
export async function faultOfHeaders(text, node) {
  const lines = linesOf(text);
  const allowed = lines.length ? await allowedAt(node) : null;
  return lines.map((line) => faultOfLine(line, allowed)).find(Boolean);
}
