/** The routes of locks, streams and sagas. */
package folkmoot.gateway.routes.services;
