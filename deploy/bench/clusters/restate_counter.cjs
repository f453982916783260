// Serves counters as virtual objects of Restate, on the port in the variable PORT.
const restate = require('@restatedev/restate-sdk');

const counter = restate.object({
  name: 'counter',
  handlers: {
    add: async (context) => {
      const count = ((await context.get('count')) ?? 0) + 1;
      context.set('count', count);
      return count;
    },
  },
  // An entity of Folkmoot keeps an answer for ten minutes, and has no journal of a finished command.
  options: { idempotencyRetention: { minutes: 10 }, journalRetention: 0 },
});

restate.serve({ services: [counter] });
