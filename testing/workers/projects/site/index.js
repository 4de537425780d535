export default {
  fetch: (request, env) => (request.url.endsWith("/api/edition") ? new Response("first edition") : env.ASSETS.fetch(request)),
};
