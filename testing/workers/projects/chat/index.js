import { DurableObject } from "cloudflare:workers";

export class Room extends DurableObject {
  fetch() {
    return new Response("first edition");
  }
}

export class Presence extends DurableObject {}

export default {
  fetch: (request, env) => env.ROOMS.getByName("lobby").fetch(request),
};
