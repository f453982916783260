// Keeps the JSON of users as text. JSON.parse would round long numbers, and reorder the keys of a map.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/g;

/**
 * Writes the characters that change the direction of text as JSON would escape them. Otherwise 500 could read 005.
 * @param {string} text
 */
export const withVisibleDirections = (text) =>
  text.replace(/\p{Bidi_Control}/gu, (mark) => `\\u${mark.charCodeAt(0).toString(16).padStart(4, '0')}`);

// Without a limit, the spaces of a deep value would be hundreds of times its size.
const MAX_INDENTS = 16;

/**
 * Takes the tokens of one value, and returns them with one field or item on each line.
 * @param {Iterator<string>} tokens
 * @param {boolean} isOneLine  true for no white space at all
 */
function indented(tokens, isOneLine) {
  let text = '';
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, MAX_INDENTS))}`;
  do {
    const token = tokens.next().value;
    const opens = token === '{' || token === '[';
    const closes = token === '}' || token === ']';
    depth += opens - closes;
    if (isOneLine) text += token;
    else text += (closes ? line() : '') + token + (opens || token === ',' ? line() : token === ':' ? ' ' : '');
  } while (depth > 0);
  return withVisibleDirections(text);
}

/**
 * Returns the items of a valid array, each as indented text.
 * @param {string} json
 * @returns {string[]}
 */
export function itemsOf(json) {
  const tokens = json.match(TOKEN).values();
  const items = [];
  while (['[', ','].includes(tokens.next().value)) items.push(indented(tokens, false));
  return items;
}

/**
 * Parses valid JSON, but leaves the values of some fields as indented text.
 * @param {string} json
 * @param {string[]} names  of those fields, at any depth
 */
export function parseKeeping(json, names, { isOneLine = false } = {}) {
  const keys = names.map((name) => JSON.stringify(name));
  const tokens = json.match(TOKEN).values();
  const parts = [];
  for (const token of tokens) {
    const isKept = token === ':' && keys.includes(parts.at(-1));
    parts.push(isKept ? `:${JSON.stringify(indented(tokens, isOneLine))}` : token);
  }
  return JSON.parse(parts.join(''));
}
