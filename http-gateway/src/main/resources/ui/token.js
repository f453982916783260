// Keeps the access token of this tab.
const KEY = 'folkmoot-token';

function stored() {
  try {
    return sessionStorage.getItem(KEY) ?? '';
  } catch {
    // The browser blocks storage. A cluster without tokens needs none.
    return '';
  }
}

const token = stored();

export const hasToken = token !== '';

/** Adds the token, unless the headers have their own. */
export function authorized(headers = []) {
  const hasOwn = headers.some(([name]) => name.toLowerCase() === 'authorization');
  return hasToken && !hasOwn ? [...headers, ['Authorization', `Bearer ${token}`]] : headers;
}

/** Loads the page again, so that nothing remains of what the former token has seen. */
export function useToken(next) {
  sessionStorage.setItem(KEY, next);
  location.reload();
}
