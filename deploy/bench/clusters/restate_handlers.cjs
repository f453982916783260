// Serves counters and a workflow of ten steps to Restate, on the port in the variable PORT.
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

const ten = restate.workflow({
  name: 'ten',
  handlers: {
    run: async (context, first) => {
      let sum = first;
      for (let step = 0; step < 10; step++) sum = await context.run('add', () => sum + 1);
      return sum;
    },
  },
  // Folkmoot keeps an ended run and its history for 30 days.
  options: { workflowRetention: { days: 30 }, journalRetention: { days: 30 } },
});

restate.serve({ services: [counter, ten] });
