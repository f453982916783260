// Tells what the token of this tab may do, so that the page offers nothing else.
import { html } from './lit-html.js';
import { home } from './streams.js';

/** @typedef {'read'|'write'|'admin'} Role */

const ROLES = ['read', 'write', 'admin'];

/** @type {(pattern: string, keyspace: string) => boolean} */
const matches = (pattern, keyspace) =>
  pattern.endsWith('*') ? keyspace.startsWith(pattern.slice(0, -1)) : keyspace === pattern;

/**
 * The page offers everything until it knows the grants.
 * @param {Role} needed
 * @param {string} keyspace  a name, or * for all keyspaces
 * @returns {boolean}
 */
export const may = (needed, keyspace) =>
  home.grants?.some(
    ({ role, keyspaces }) =>
      ROLES.indexOf(role) >= ROLES.indexOf(needed) && keyspaces.some((pattern) => matches(pattern, keyspace)),
  ) ?? true;

/**
 * Stands in the place of what the token is not offered.
 * @type {(subject: string, role: Role, keyspace: string) => unknown}
 */
export const needs = (subject, role, keyspace) =>
  html`<p class="muted">${subject} needs a token with the role ${role} in <code>${keyspace}</code>.</p>`;
