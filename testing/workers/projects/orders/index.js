export default {
  fetch: (request, env) => new Response(`${env.PREFIX}first edition`),
  queue: (batch) => batch.ackAll(),
  scheduled() {},
};
