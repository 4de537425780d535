export default {
  fetch: (request, env) => Response.json({ code: "Wrangler", ...env }),
  scheduled() {},
};
