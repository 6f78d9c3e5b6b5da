/** npm's oidc-provider as an LTI platform and an identity provider: an independent OpenID Connect implementation. */

import { generateKeyPairSync, randomUUID } from "node:crypto";
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { TestContext } from "node:test";
import type { Tool } from "./lti.ts";

const LTI = "https://purl.imsglobal.org/spec/lti/claim/";
const ROLE = "http://purl.imsglobal.org/vocab/lis/v2/membership#";
const ROSTER_SCOPE = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly";
const GRADE_SCOPES = ["lineitem", "lineitem.readonly", "score"].map(
  (name) => `https://purl.imsglobal.org/spec/lti-ags/scope/${name}`,
);
export const REGISTRATION_TOKEN = randomUUID();

const MEMBERS = [
  { user_id: "instructor-1", name: "Instructor One", roles: [`${ROLE}Instructor`] },
  { user_id: "learner-1", name: "Learner One", roles: [`${ROLE}Learner`] },
  { user_id: "learner-2", name: "Learner Two", roles: [`${ROLE}Learner`] },
];

/** The parts of oidc-provider that the test uses. The package has no types. */
interface Provider {
  callback(): RequestListener;
  on(event: string, listener: (context: unknown, error: Error & { error_description?: string }) => void): void;
  interactionFinished(request: IncomingMessage, response: ServerResponse, result: object): Promise<void>;
  Grant: new (owner: object) => { addOIDCScope(scope: string): void; save(): Promise<string> };
  ClientCredentials: { find(token: string): Promise<{ clientId: string; scope?: string } | undefined> };
}

interface GrantContext {
  oidc: { provider: Provider; client: { clientId: string }; session: { accountId: string } };
}

async function newProvider(issuer: string, settings: object): Promise<Provider> {
  const unbundled = "oidc-provider"; // the bundler leaves a computed import alone
  return new (await import(unbundled)).Provider(issuer, settings);
}

function launchClaims(issuer: string, tool: Tool) {
  return {
    sub: "instructor-1",
    name: "Instructor One",
    [`${LTI}version`]: "1.3.0",
    [`${LTI}message_type`]: "LtiResourceLinkRequest",
    [`${LTI}deployment_id`]: "deployment-1",
    [`${LTI}target_link_uri`]: `${tool.url}/lti/launch`,
    [`${LTI}resource_link`]: { id: "link-1" },
    [`${LTI}context`]: { id: "course-1", title: "Course One" },
    [`${LTI}roles`]: [`${ROLE}Instructor`],
    "https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice": {
      context_memberships_url: `${issuer}/members`,
      service_versions: ["2.0"],
    },
  };
}

async function configuration(issuer: string, tool: Tool): Promise<object> {
  const claims = launchClaims(issuer, tool);
  const toolKeys = JSON.parse(await tool.certificate.call("GET", `${tool.url}/lti/jwks`));
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const lifetimes = ["ClientCredentials", "Grant", "IdToken", "Interaction", "Session"];
  return {
    jwks: { keys: [privateKey.export({ format: "jwk" })] },
    cookies: { keys: [randomUUID()] },
    ttl: Object.fromEntries(lifetimes.map((name) => [name, 600])),
    scopes: ["openid", ROSTER_SCOPE, ...GRADE_SCOPES],
    claims: { openid: Object.keys(claims) },
    responseTypes: ["id_token", "none"],
    // The LMS's own pages, through which the instructor signs in.
    clients: [
      {
        client_id: "lms",
        redirect_uris: [`${issuer}/course`],
        response_types: ["none"],
        grant_types: [],
        token_endpoint_auth_method: "none",
      },
    ],
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      registration: { enabled: true, initialAccessToken: REGISTRATION_TOKEN },
    },
    // These are the only changes to the tool's registration request.
    extraClientMetadata: {
      properties: ["lti"],
      validator(_context: unknown, _key: string, _value: unknown, client: { jwks_uri?: string; scope?: string }) {
        if (client.jwks_uri === `${tool.url}/lti/jwks`) {
          // oidc-provider does not fetch keys from loopback, and an LTI platform implies the scope openid.
          Object.assign(client, { jwks_uri: undefined, jwks: toolKeys, scope: `openid ${client.scope}` });
        }
      },
    },
    findAccount: (_context: unknown, accountId: string) => ({ accountId, claims: () => claims }),
    // An LMS does not ask for consent.
    async loadExistingGrant({ oidc }: GrantContext) {
      const grant = new oidc.provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
      grant.addOIDCScope("openid");
      await grant.save();
      return grant;
    },
  };
}

/** Serves oidc-provider, a sign-in that always succeeds, and a roster that needs one of the provider's tokens. */
export async function startOidcProvider(t: TestContext, tool: Tool) {
  /** The client of each roster request that was accepted. */
  const rosterReaders: string[] = [];
  const port = await tool.certificate.serve(t, async (request, response) => {
    const { pathname } = new URL(request.url ?? "", issuer);
    if (pathname.startsWith("/interaction/")) {
      await provider.interactionFinished(request, response, { login: { accountId: "instructor-1" } });
    } else if (pathname === "/members") {
      const token = await provider.ClientCredentials.find(request.headers.authorization?.replace("Bearer ", "") ?? "");
      if (token?.scope === ROSTER_SCOPE) {
        rosterReaders.push(token.clientId);
        response.end(JSON.stringify({ members: MEMBERS }));
      } else {
        response.writeHead(401).end();
      }
    } else if (pathname === "/course" || pathname === "/favicon.ico") {
      response.end();
    } else {
      provider.callback()(request, response);
    }
  });
  const issuer = `https://localhost:${port}`;
  const provider = await newProvider(issuer, await configuration(issuer, tool));
  for (const event of ["registration_create.error", "authorization.error", "grant.error", "server_error"]) {
    provider.on(event, (_, error) => t.diagnostic(`${event}: ${error.error_description ?? error.stack}`));
  }
  return { issuer, rosterReaders };
}

/**
 * Serves oidc-provider for single sign-on. It keeps its defaults, so the profile is only at UserInfo. Its sign-in page
 * would load a font from the internet, and is replaced by a sign-in and a consent that always succeed.
 */
export async function startIdentityProvider(t: TestContext, tool: Tool, client: { id: string; secret: string }) {
  const port = await tool.certificate.serve(t, async (request, response) => {
    if (request.url?.startsWith("/interaction/")) {
      const grant = new provider.Grant({ clientId: client.id, accountId: "teacher-1" });
      grant.addOIDCScope("openid profile email");
      const result = { login: { accountId: "teacher-1" }, consent: { grantId: await grant.save() } };
      await provider.interactionFinished(request, response, result);
    } else {
      provider.callback()(request, response);
    }
  });
  const issuer = `https://localhost:${port}`;
  const profile = { sub: "teacher-1", name: "Teacher One", email: "teacher@example.edu", email_verified: true };
  const provider = await newProvider(issuer, {
    clients: [{ client_id: client.id, client_secret: client.secret, redirect_uris: [`${tool.url}/oidc/callback`] }],
    claims: { profile: ["name"], email: ["email", "email_verified"] },
    findAccount: (_context: unknown, accountId: string) => ({ accountId, claims: () => profile }),
  });
  return issuer;
}
