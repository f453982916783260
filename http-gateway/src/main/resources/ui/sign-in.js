// Asks for a token when the node wants one.
import { html, nothing } from './lit-html.js';
import { update } from './redraw.js';
import { hasToken, useToken } from './token.js';
import { into, problem, submitting } from './widgets.js';

const state = { token: '', error: '' };

function submit() {
  const token = state.token.trim();
  if (!/^[!-~]{1,512}$/.test(token)) return update(state, { error: 'A token is one word that begins with fmt_.' });
  try {
    useToken(token);
  } catch {
    update(state, { error: 'The browser cannot keep the token: allow site data for this page.' });
  }
}

/** @param {string} refusal  what the node has answered */
export function signInPage(refusal) {
  return html`<header><h1>Folkmoot</h1></header>
    <main>
      <section>
        <h2>This cluster needs a token</h2>
        <p>An administrator makes one with <code>moot token</code>. Only this tab keeps it.</p>
        ${isSecureContext ? nothing : html`<p class="banner">This connection is not encrypted: others may read the token.</p>`}
        <form class="row" @submit=${submitting(submit)}>
          <label class="grow"
            >Token
            <input name="token" type="password" required autofocus autocomplete="off" @input=${into(state, 'token')}
          /></label>
          <button class="primary">Sign in</button>
        </form>
        ${problem(state.error || (hasToken && refusal))}
      </section>
    </main>`;
}

export const signOutButton = () => (hasToken ? html`<button @click=${() => useToken('')}>Sign out</button>` : nothing);
