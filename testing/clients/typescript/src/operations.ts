// Maps each Cloudflare API operation to the SDK's request and response types. `facts.ts` reads this file with the
// TypeScript compiler; it is never run.
import type { V4PagePaginationArrayResponse } from 'cloudflare/core/pagination';
import type * as Accounts from 'cloudflare/resources/accounts/accounts';
import type * as AccountGroups from 'cloudflare/resources/accounts/tokens/permission-groups';
import type * as AccountTokens from 'cloudflare/resources/accounts/tokens/tokens';
import type * as Webhooks from 'cloudflare/resources/alerting/destinations/webhooks';
import type * as Alerts from 'cloudflare/resources/alerting/policies';
import type * as SmartRouting from 'cloudflare/resources/argo/smart-routing';
import type * as TieredCaching from 'cloudflare/resources/argo/tiered-caching';
import type * as Bots from 'cloudflare/resources/bot-management/bot-management';
import type * as Cache from 'cloudflare/resources/cache/cache';
import type * as Topology from 'cloudflare/resources/cache/smart-tiered-cache';
import type * as D1 from 'cloudflare/resources/d1/d1';
import type * as Databases from 'cloudflare/resources/d1/database/database';
import type * as DNSSEC from 'cloudflare/resources/dns/dnssec/dnssec';
import type * as Records from 'cloudflare/resources/dns/records';
import type * as DNSSettings from 'cloudflare/resources/dns/settings/zone';
import type * as AccountUsage from 'cloudflare/resources/dns/usage/account';
import type * as ZoneUsage from 'cloudflare/resources/dns/usage/zone';
import type * as Namespaces from 'cloudflare/resources/durable-objects/namespaces/namespaces';
import type * as Addresses from 'cloudflare/resources/email-routing/addresses';
import type * as ListItems from 'cloudflare/resources/rules/lists/items';
import type * as EmailDNS from 'cloudflare/resources/email-routing/dns';
import type * as Email from 'cloudflare/resources/email-routing/email-routing';
import type * as CatchAlls from 'cloudflare/resources/email-routing/rules/catch-alls';
import type * as EmailRules from 'cloudflare/resources/email-routing/rules/rules';
import type * as Checks from 'cloudflare/resources/healthchecks/healthchecks';
import type * as Hyperdrive from 'cloudflare/resources/hyperdrive/configs';
import type * as Balancers from 'cloudflare/resources/load-balancers/load-balancers';
import type * as Monitors from 'cloudflare/resources/load-balancers/monitors/monitors';
import type * as MonitorReferences from 'cloudflare/resources/load-balancers/monitors/references';
import type * as PoolHealth from 'cloudflare/resources/load-balancers/pools/health';
import type * as Pools from 'cloudflare/resources/load-balancers/pools/pools';
import type * as PoolReferences from 'cloudflare/resources/load-balancers/pools/references';
import type * as Jobs from 'cloudflare/resources/logpush/jobs';
import type * as Transforms from 'cloudflare/resources/managed-transforms/managed-transforms';
import type * as Memberships from 'cloudflare/resources/memberships/memberships';
import type * as PageRules from 'cloudflare/resources/page-rules/page-rules';
import type * as PagesDomains from 'cloudflare/resources/pages/projects/domains';
import type * as Projects from 'cloudflare/resources/pages/projects/projects';
import type * as Consumers from 'cloudflare/resources/queues/consumers';
import type * as Queues from 'cloudflare/resources/queues/queues';
import type * as Buckets from 'cloudflare/resources/r2/buckets/buckets';
import type * as CORS from 'cloudflare/resources/r2/buckets/cors';
import type * as BucketDomains from 'cloudflare/resources/r2/buckets/domains/custom';
import type * as ManagedDomain from 'cloudflare/resources/r2/buckets/domains/managed';
import type * as Lifecycle from 'cloudflare/resources/r2/buckets/lifecycle';
import type * as Rules from 'cloudflare/resources/rulesets/rules';
import type * as Rulesets from 'cloudflare/resources/rulesets/rulesets';
import type * as Shared from 'cloudflare/resources/shared';
import type * as UniversalSSL from 'cloudflare/resources/ssl/universal/settings';
import type * as Widgets from 'cloudflare/resources/turnstile/widgets';
import type * as User from 'cloudflare/resources/user/user';
import type * as UserGroups from 'cloudflare/resources/user/tokens/permission-groups';
import type * as UserTokens from 'cloudflare/resources/user/tokens/tokens';
import type * as Assets from 'cloudflare/resources/workers/assets/upload';
import type * as AssetSessions from 'cloudflare/resources/workers/scripts/assets/upload';
import type * as Deployments from 'cloudflare/resources/workers/scripts/deployments';
import type * as Scripts from 'cloudflare/resources/workers/scripts/scripts';
import type * as Domains from 'cloudflare/resources/workers/domains';
import type * as Secrets from 'cloudflare/resources/workers/scripts/secrets';
import type * as Subdomain from 'cloudflare/resources/workers/scripts/subdomain';
import type * as BetaVersions from 'cloudflare/resources/workers/beta/workers/versions';
import type * as Versions from 'cloudflare/resources/workers/scripts/versions';
import type * as Subdomains from 'cloudflare/resources/workers/subdomains';
import type * as Workflows from 'cloudflare/resources/workflows/workflows';
import type * as Activation from 'cloudflare/resources/zones/activation-check';
import type * as Holds from 'cloudflare/resources/zones/holds';
import type * as Settings from 'cloudflare/resources/zones/settings';
import type * as Subscriptions from 'cloudflare/resources/zones/subscriptions';
import type * as Zones from 'cloudflare/resources/zones/zones';
import type * as Applications from 'cloudflare/resources/zero-trust/access/applications/applications';
import type * as Groups from 'cloudflare/resources/zero-trust/access/groups';
import type * as Policies from 'cloudflare/resources/zero-trust/access/policies';
import type * as ServiceTokens from 'cloudflare/resources/zero-trust/access/service-tokens';
import type * as Providers from 'cloudflare/resources/zero-trust/identity-providers/identity-providers';
import type * as Organizations from 'cloudflare/resources/zero-trust/organizations/organizations';
import type * as HostnameRoutes from 'cloudflare/resources/zero-trust/networks/hostname-routes';
import type * as NetworkRoutes from 'cloudflare/resources/zero-trust/networks/routes/routes';
import type * as VirtualNetworks from 'cloudflare/resources/zero-trust/networks/virtual-networks';
import type * as Cloudflared from 'cloudflare/resources/zero-trust/tunnels/cloudflared/cloudflared';
import type * as Configurations from 'cloudflare/resources/zero-trust/tunnels/cloudflared/configurations';
import type * as Connections from 'cloudflare/resources/zero-trust/tunnels/cloudflared/connections';
import type * as Management from 'cloudflare/resources/zero-trust/tunnels/cloudflared/management';
import type * as TunnelToken from 'cloudflare/resources/zero-trust/tunnels/cloudflared/token';
import type * as Tunnels from 'cloudflare/resources/zero-trust/tunnels/tunnels';

/** The parameters of a call without those that stand in its path or its query; of a union, in each of its types. */
type Without<Params, Names extends PropertyKey> = Params extends unknown ? Omit<Params, Names> : never;

interface Single<Result> {
  success: boolean;
  errors: Shared.ResponseInfo[];
  messages: Shared.ResponseInfo[];
  result: Result;
}
interface Listing<Result> extends Single<Result> {
  result_info?: object;
}
type Many<Item> = Listing<Item[]>;
interface Page<Item> extends Single<Item[]> {
  result_info: V4PagePaginationArrayResponse.ResultInfo;
}
interface Refusal {
  success: boolean;
  errors: Shared.ErrorData[];
  messages: Shared.ResponseInfo[];
  result: null;
}

type InZone = 'zone_id';
type InAccount = 'account_id';
type Unscoped<Params> = Without<Params, InAccount | InZone>;
type OfBucket<Params> = Without<Params, InAccount | 'bucket_name' | 'cf-r2-jurisdiction'>;
/** The applications that the sandbox simulates. The SDK's union cannot tell them apart: each allows every `type`. */
type Application = Partial<Applications.ApplicationGetResponse.SelfHostedApplication> & { saas_app?: unknown };
/** The SDK has one type per plan, but a spec can name the fields of any plan. */
type BotFields = Bots.BotFightModeConfigurationParam &
  Bots.SuperBotFightModeLikelyConfigurationParam &
  Bots.SubscriptionConfigurationParam;
/** `value` is required here, because an optional `unknown` is extracted as an object. */
type SettingBody = Unscoped<Settings.SettingEditParams.Variant0> | { value: unknown };
/** The SDK has one type per part of an origin, and a request can combine the database with one way to reach it. */
type HyperdriveEdit = Omit<Hyperdrive.ConfigEditParams, InAccount | 'origin'> & {
  origin?: Partial<
    Hyperdrive.ConfigEditParams.HyperdriveHyperdriveDatabase &
      Hyperdrive.ConfigEditParams.HyperdriveInternetOrigin &
      Hyperdrive.ConfigEditParams.HyperdriveOverAccessOrigin &
      Hyperdrive.ConfigEditParams.HyperdriveVPCServiceOrigin
  >;
};
/** The SDK's type shares its name with a class, whose methods it therefore has. */
type Webhook = Omit<Webhooks.Webhooks, keyof Webhooks.BaseWebhooks>;
type ConsumerBody = Without<Consumers.ConsumerCreateParams, InAccount>;
type NotInRulesetBody = InZone | InAccount | 'ruleset_id' | 'dry_run';
type DryRun = Pick<Rulesets.RulesetDeleteParams, 'dry_run'>;
/** The rules that the sandbox simulates. Most rule types of `RulesetGetResponse` allow any action, and these do not. */
type Rule =
  | Rules.BlockRule
  | Rules.CompressResponseRule
  | Rules.ExecuteRule
  | Rules.LogCustomFieldRule
  | Rules.LogRule
  | Rules.ManagedChallengeRule
  | Rules.RedirectRule
  | Rules.RewriteRule
  | Rules.RouteRule
  | Rules.ServeErrorRule
  | Rules.SetCacheSettingsRule
  | Rules.SetConfigRule
  | Rules.SkipRule
  | Rulesets.RulesetGetResponse.SetCacheControlRule
  | Rulesets.RulesetGetResponse.SetCacheTagsRule
  | Rulesets.RulesetGetResponse.ChallengeRule
  | Rulesets.RulesetGetResponse.JavaScriptChallengeRule;
type Ruleset = Single<Omit<Rulesets.RulesetGetResponse, 'rules'> & { rules: Rule[] }>;

/** In a query string, a list of one type is just that type. */
type ZoneQuery = Omit<Zones.ZoneListParams, 'type'> & { type?: NonNullable<Zones.ZoneListParams['type']>[number] };

/** `answer` is that of a call that succeeds; `query` and `body` stand where the client sends some. */
export interface Operations {
  'GET /user/tokens/verify': { answer: Single<UserTokens.TokenVerifyResponse> };
  'GET /user/tokens/permission_groups': {
    query: UserGroups.PermissionGroupListParams;
    answer: Many<UserGroups.PermissionGroupListResponse>;
  };
  'GET /user/tokens': { query: UserTokens.TokenListParams; answer: Page<Shared.Token> };
  'POST /user/tokens': { body: UserTokens.TokenCreateParams; answer: Single<UserTokens.TokenCreateResponse> };
  'GET /user/tokens/{}': { answer: Single<Shared.Token> };
  'PUT /user/tokens/{}': { body: UserTokens.TokenUpdateParams; answer: Single<Shared.Token> };
  'DELETE /user/tokens/{}': { answer: Single<UserTokens.TokenDeleteResponse> };
  'PUT /user/tokens/{}/value': { answer: Single<Shared.TokenValue> };
  'GET /user': { answer: Single<User.UserGetResponse> };
  'GET /memberships': { query: Memberships.MembershipListParams; answer: Page<Memberships.Membership> };
  'GET /accounts': { query: Accounts.AccountListParams; answer: Page<Accounts.Account> };
  'POST /accounts': { body: Accounts.AccountCreateParams; answer: Single<Accounts.Account> };
  'GET /accounts/{}': { answer: Single<Accounts.Account> };
  'PUT /accounts/{}': { body: Without<Accounts.AccountUpdateParams, InAccount>; answer: Single<Accounts.Account> };
  'DELETE /accounts/{}': { answer: Single<Accounts.AccountDeleteResponse> };
  'GET /accounts/{}/tokens/verify': { answer: Single<AccountTokens.TokenVerifyResponse> };
  'GET /accounts/{}/tokens/permission_groups': {
    query: Without<AccountGroups.PermissionGroupGetParams, InAccount>;
    answer: Many<AccountGroups.PermissionGroupListResponse>;
  };
  'GET /accounts/{}/tokens': {
    query: Without<AccountTokens.TokenListParams, InAccount>;
    answer: Page<Shared.Token>;
  };
  'POST /accounts/{}/tokens': {
    body: Without<AccountTokens.TokenCreateParams, InAccount>;
    answer: Single<AccountTokens.TokenCreateResponse>;
  };
  'GET /accounts/{}/tokens/{}': { answer: Single<Shared.Token> };
  'PUT /accounts/{}/tokens/{}': {
    body: Without<AccountTokens.TokenUpdateParams, InAccount>;
    answer: Single<Shared.Token>;
  };
  'DELETE /accounts/{}/tokens/{}': { answer: Single<AccountTokens.TokenDeleteResponse> };
  'PUT /accounts/{}/tokens/{}/value': { answer: Single<Shared.TokenValue> };
  'GET /accounts/{}/dns_records/usage': { answer: Single<AccountUsage.AccountGetResponse> };
  'GET /zones': { query: ZoneQuery; answer: Page<Zones.Zone> };
  'POST /zones': { body: Zones.ZoneCreateParams; answer: Single<Zones.Zone> };
  'GET /zones/{}': { answer: Single<Zones.Zone> };
  'PATCH /zones/{}': { body: Without<Zones.ZoneEditParams, InZone>; answer: Single<Zones.Zone> };
  'DELETE /zones/{}': { answer: Single<Zones.ZoneDeleteResponse> };
  'PUT /zones/{}/activation_check': { answer: Single<Activation.ActivationCheckTriggerResponse> };
  'GET /zones/{}/subscription': { answer: Single<Subscriptions.SubscriptionGetResponse> };
  'POST /zones/{}/subscription': {
    body: Without<Subscriptions.SubscriptionCreateParams, InZone>;
    answer: Single<Subscriptions.SubscriptionCreateResponse>;
  };
  'PUT /zones/{}/subscription': {
    body: Without<Subscriptions.SubscriptionUpdateParams, InZone>;
    answer: Single<Subscriptions.SubscriptionUpdateResponse>;
  };
  'GET /zones/{}/hold': { answer: Single<Holds.ZoneHold> };
  'POST /zones/{}/hold': { query: Without<Holds.HoldCreateParams, InZone>; answer: Single<Holds.ZoneHold> };
  'PATCH /zones/{}/hold': { body: Without<Holds.HoldEditParams, InZone>; answer: Single<Holds.ZoneHold> };
  'DELETE /zones/{}/hold': { query: Without<Holds.HoldDeleteParams, InZone>; answer: Single<Holds.ZoneHold> };
  'POST /zones/{}/purge_cache': {
    body: Without<Cache.CachePurgeParams, InZone>;
    answer: Single<Cache.CachePurgeResponse>;
  };
  'GET /zones/{}/dns_records': { query: Without<Records.RecordListParams, InZone>; answer: Page<Records.RecordResponse> };
  'POST /zones/{}/dns_records': {
    query: Pick<Records.RecordListParams, 'include_shadow_metadata'>;
    body: Without<Records.RecordCreateParams, InZone | 'include_shadow_metadata'>;
    answer: Single<Records.RecordResponse>;
  };
  'GET /zones/{}/dns_records/{}': {
    query: Without<Records.RecordGetParams, InZone>;
    answer: Single<Records.RecordResponse>;
  };
  'PUT /zones/{}/dns_records/{}': {
    query: Pick<Records.RecordListParams, 'include_shadow_metadata'>;
    body: Without<Records.RecordUpdateParams, InZone | 'include_shadow_metadata'>;
    answer: Single<Records.RecordResponse>;
  };
  'PATCH /zones/{}/dns_records/{}': {
    query: Pick<Records.RecordListParams, 'include_shadow_metadata'>;
    body: Without<Records.RecordEditParams, InZone | 'include_shadow_metadata'>;
    answer: Single<Records.RecordResponse>;
  };
  'DELETE /zones/{}/dns_records/{}': { answer: Single<Records.RecordDeleteResponse> };
  'POST /zones/{}/dns_records/batch': {
    query: Pick<Records.RecordBatchParams, 'include_shadow_metadata'>;
    body: Without<Records.RecordBatchParams, InZone | 'include_shadow_metadata'>;
    answer: Single<Records.RecordBatchResponse>;
  };
  'POST /zones/{}/dns_records/import': { answer: Single<Records.RecordImportResponse> };
  'POST /zones/{}/dns_records/scan': { answer: Single<Records.RecordScanResponse> };
  'POST /zones/{}/dns_records/scan/trigger': { answer: Records.RecordScanTriggerResponse };
  'GET /zones/{}/dns_records/scan/review': { answer: Many<Records.RecordResponse> };
  'POST /zones/{}/dns_records/scan/review': {
    body: Without<Records.RecordScanReviewParams, InZone>;
    answer: Single<Records.RecordScanReviewResponse>;
  };
  'GET /zones/{}/dns_records/usage': { answer: Single<ZoneUsage.ZoneGetResponse> };
  'GET /accounts/{}/teamnet/routes': {
    query: Unscoped<NetworkRoutes.RouteListParams>;
    answer: Page<NetworkRoutes.Teamnet>;
  };
  'POST /accounts/{}/teamnet/routes': {
    body: Unscoped<NetworkRoutes.RouteCreateParams>;
    answer: Single<NetworkRoutes.Route>;
  };
  'GET /accounts/{}/teamnet/routes/{}': { answer: Single<NetworkRoutes.Route> };
  'PATCH /accounts/{}/teamnet/routes/{}': {
    body: Unscoped<NetworkRoutes.RouteEditParams>;
    answer: Single<NetworkRoutes.Route>;
  };
  'DELETE /accounts/{}/teamnet/routes/{}': { answer: Single<NetworkRoutes.Route> };
  'GET /accounts/{}/teamnet/virtual_networks': {
    query: Unscoped<VirtualNetworks.VirtualNetworkListParams>;
    answer: Many<VirtualNetworks.VirtualNetwork>;
  };
  'POST /accounts/{}/teamnet/virtual_networks': {
    body: Unscoped<VirtualNetworks.VirtualNetworkCreateParams>;
    answer: Single<VirtualNetworks.VirtualNetwork>;
  };
  'GET /accounts/{}/teamnet/virtual_networks/{}': { answer: Single<VirtualNetworks.VirtualNetwork> };
  'PATCH /accounts/{}/teamnet/virtual_networks/{}': {
    body: Unscoped<VirtualNetworks.VirtualNetworkEditParams>;
    answer: Single<VirtualNetworks.VirtualNetwork>;
  };
  'DELETE /accounts/{}/teamnet/virtual_networks/{}': { answer: Single<VirtualNetworks.VirtualNetwork> };
  'GET /accounts/{}/zerotrust/routes/hostname': {
    query: Unscoped<HostnameRoutes.HostnameRouteListParams>;
    answer: Page<HostnameRoutes.HostnameRoute>;
  };
  'POST /accounts/{}/zerotrust/routes/hostname': {
    body: Unscoped<HostnameRoutes.HostnameRouteCreateParams>;
    answer: Single<HostnameRoutes.HostnameRoute>;
  };
  'GET /accounts/{}/zerotrust/routes/hostname/{}': { answer: Single<HostnameRoutes.HostnameRoute> };
  'PATCH /accounts/{}/zerotrust/routes/hostname/{}': {
    body: Unscoped<HostnameRoutes.HostnameRouteEditParams>;
    answer: Single<HostnameRoutes.HostnameRoute>;
  };
  'DELETE /accounts/{}/zerotrust/routes/hostname/{}': { answer: Single<HostnameRoutes.HostnameRoute> };
  'GET /accounts/{}/tunnels': {
    query: Without<Tunnels.TunnelListParams, InAccount>;
    answer: Page<Tunnels.TunnelListResponse>;
  };
  'GET /accounts/{}/cfd_tunnel': {
    query: Without<Cloudflared.CloudflaredListParams, InAccount>;
    answer: Page<Shared.CloudflareTunnel>;
  };
  'POST /accounts/{}/cfd_tunnel': {
    body: Without<Cloudflared.CloudflaredCreateParams, InAccount>;
    answer: Single<Shared.CloudflareTunnel>;
  };
  'GET /accounts/{}/cfd_tunnel/{}': { answer: Single<Shared.CloudflareTunnel> };
  'PATCH /accounts/{}/cfd_tunnel/{}': {
    body: Without<Cloudflared.CloudflaredEditParams, InAccount>;
    answer: Single<Shared.CloudflareTunnel>;
  };
  'DELETE /accounts/{}/cfd_tunnel/{}': { answer: Single<Shared.CloudflareTunnel> };
  'GET /accounts/{}/cfd_tunnel/{}/connections': { answer: Many<Connections.Client> };
  'DELETE /accounts/{}/cfd_tunnel/{}/connections': {
    query: Without<Connections.ConnectionDeleteParams, InAccount>;
    answer: Single<Connections.ConnectionDeleteResponse>;
  };
  'GET /accounts/{}/cfd_tunnel/{}/connectors/{}': { answer: Single<Connections.Client> };
  'GET /accounts/{}/cfd_tunnel/{}/token': { answer: Single<TunnelToken.TokenGetResponse> };
  'POST /accounts/{}/cfd_tunnel/{}/management': {
    body: Without<Management.ManagementCreateParams, InAccount>;
    answer: Single<Management.ManagementCreateResponse>;
  };
  'GET /accounts/{}/cfd_tunnel/{}/configurations': { answer: Single<Configurations.ConfigurationGetResponse> };
  'PUT /accounts/{}/cfd_tunnel/{}/configurations': {
    body: Without<Configurations.ConfigurationUpdateParams, InAccount>;
    answer: Single<Configurations.ConfigurationUpdateResponse>;
  };
  'PATCH /accounts/{}/r2/buckets/{}': { answer: Single<Buckets.Bucket> };
  'PATCH /accounts/{}/d1/database/{}': { body: Without<Databases.DatabaseEditParams, InAccount>; answer: Single<D1.D1> };
  'PUT /accounts/{}/d1/database/{}': { body: Without<Databases.DatabaseUpdateParams, InAccount>; answer: Single<D1.D1> };
  'PATCH /accounts/{}/queues/{}': { body: Without<Queues.QueueEditParams, InAccount>; answer: Single<Queues.Queue> };
  'GET /accounts/{}/workers/scripts/{}/secrets': { answer: Many<Secrets.SecretListResponse> };
  'PUT /accounts/{}/workers/scripts/{}/secrets': {
    body: Without<Secrets.SecretUpdateParams, InAccount>;
    answer: Single<Secrets.SecretUpdateResponse>;
  };
  'DELETE /accounts/{}/workers/scripts/{}/secrets/{}': { answer: Single<Secrets.SecretDeleteResponse> };
  'GET /accounts/{}/workers/scripts/{}/subdomain': { answer: Single<Subdomain.SubdomainGetResponse> };
  'GET /accounts/{}/queues/{}/metrics': { answer: Single<Queues.QueueGetMetricsResponse> };
  'GET /accounts/{}/queues/{}/consumers': { answer: Many<Consumers.Consumer> };
  'POST /accounts/{}/queues/{}/consumers': { body: ConsumerBody; answer: Single<Consumers.Consumer> };
  'GET /accounts/{}/queues/{}/consumers/{}': { answer: Single<Consumers.Consumer> };
  'PUT /accounts/{}/queues/{}/consumers/{}': { body: ConsumerBody; answer: Single<Consumers.Consumer> };
  'DELETE /accounts/{}/queues/{}/consumers/{}': { answer: Single<null> };
  'GET /accounts/{}/workers/subdomain': { answer: Single<Subdomains.SubdomainGetResponse> };
  'GET /accounts/{}/workers/durable_objects/namespaces': {
    query: Without<Namespaces.NamespaceListParams, InAccount>;
    answer: Many<Namespaces.Namespace>;
  };
  'POST /accounts/{}/workers/assets/upload': { answer: Single<Assets.UploadCreateResponse> };
  'POST /accounts/{}/workers/scripts/{}/assets-upload-session': { answer: Single<AssetSessions.UploadCreateResponse> };
  'GET /accounts/{}/workers/scripts/{}/script-settings': { answer: Single<Scripts.ScriptSetting> };
  'GET /accounts/{}/workers/scripts/{}/versions': {
    query: Without<Versions.VersionListParams, InAccount>;
    answer: Listing<{ items: Versions.VersionListResponse[] }>;
  };
  'GET /accounts/{}/workers/scripts/{}/versions/{}': { answer: Single<Versions.VersionGetResponse> };
  'GET /accounts/{}/workers/workers/{}/versions/{}': {
    query: Pick<BetaVersions.VersionGetParams, 'include'>;
    answer: Single<
      Pick<BetaVersions.Version, 'id' | 'created_on' | 'number' | 'urls' | 'main_module' | 'modules' | 'package_dependencies'>
    >;
  };
  'GET /accounts/{}/workers/scripts/{}/deployments': { answer: Listing<Deployments.DeploymentListResponse> };
  'POST /accounts/{}/workers/scripts/{}/deployments': { answer: Single<Deployments.Deployment> };
  'POST /accounts/{}/workers/scripts/{}/subdomain': {
    body: Without<Subdomain.SubdomainCreateParams, InAccount>;
    answer: Single<Subdomain.SubdomainCreateResponse>;
  };
  'DELETE /accounts/{}/workers/scripts/{}/subdomain': { answer: Single<Subdomain.SubdomainDeleteResponse> };
  'PUT /accounts/{}/workflows/{}': { answer: Single<Partial<Workflows.WorkflowUpdateResponse>> };
  'GET /accounts/{}/rulesets': {
    query: Without<Rulesets.RulesetListParams, InZone | InAccount>;
    answer: Many<Rulesets.RulesetListResponse>;
  };
  'GET /zones/{}/rulesets': {
    query: Without<Rulesets.RulesetListParams, InZone | InAccount>;
    answer: Many<Rulesets.RulesetListResponse>;
  };
  'POST /zones/{}/rulesets': {
    query: DryRun;
    body: Without<Rulesets.RulesetCreateParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'GET /zones/{}/rulesets/phases/{}/entrypoint': { answer: Ruleset };
  'PUT /zones/{}/rulesets/phases/{}/entrypoint': { answer: Ruleset };
  'GET /zones/{}/rulesets/{}': { answer: Ruleset };
  'PUT /zones/{}/rulesets/{}': { answer: Ruleset };
  'DELETE /zones/{}/rulesets/{}': { query: DryRun; answer: Single<null> };
  'POST /zones/{}/rulesets/{}/rules': {
    query: DryRun;
    body: Without<Rules.RuleCreateParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'PATCH /zones/{}/rulesets/{}/rules/{}': {
    query: DryRun;
    body: Without<Rules.RuleEditParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'DELETE /zones/{}/rulesets/{}/rules/{}': { query: DryRun; answer: Ruleset };
  'GET /zones/{}/managed_headers': { answer: Single<Transforms.ManagedTransformListResponse> };
  'PATCH /zones/{}/managed_headers': {
    body: Without<Transforms.ManagedTransformEditParams, InZone>;
    answer: Single<Transforms.ManagedTransformEditResponse>;
  };
  'DELETE /zones/{}/managed_headers': { answer: Single<null> };
  'GET /zones/{}/pagerules': {
    query: Without<PageRules.PageRuleListParams, 'zone_id'>;
    answer: Single<PageRules.PageRuleListResponse>;
  };
  'POST /zones/{}/pagerules': { body: Without<PageRules.PageRuleCreateParams, 'zone_id'>; answer: Single<PageRules.PageRule> };
  'GET /zones/{}/pagerules/{}': { answer: Single<PageRules.PageRule> };
  'PUT /zones/{}/pagerules/{}': { body: Without<PageRules.PageRuleUpdateParams, 'zone_id'>; answer: Single<PageRules.PageRule> };
  'PATCH /zones/{}/pagerules/{}': { body: Without<PageRules.PageRuleEditParams, 'zone_id'>; answer: Single<PageRules.PageRule> };
  'DELETE /zones/{}/pagerules/{}': { answer: Single<PageRules.PageRuleDeleteResponse> };
  'GET /accounts/{}/challenges/widgets': {
    query: Without<Widgets.WidgetListParams, InAccount>;
    answer: Page<Widgets.WidgetListResponse>;
  };
  'POST /accounts/{}/challenges/widgets': {
    body: Without<Widgets.WidgetCreateParams, keyof Widgets.WidgetListParams>;
    answer: Single<Widgets.Widget>;
  };
  'GET /accounts/{}/challenges/widgets/{}': { answer: Single<Widgets.Widget> };
  'PUT /accounts/{}/challenges/widgets/{}': {
    body: Without<Widgets.WidgetUpdateParams, InAccount>;
    answer: Single<Widgets.Widget>;
  };
  'DELETE /accounts/{}/challenges/widgets/{}': { answer: Single<Widgets.Widget> };
  'GET /accounts/{}/workers/domains': {
    query: Without<Domains.DomainListParams, InAccount>;
    answer: Many<Domains.DomainListResponse>;
  };
  'PUT /accounts/{}/workers/domains': {
    body: Without<Domains.DomainUpdateParams, InAccount>;
    answer: Single<Domains.DomainUpdateResponse>;
  };
  'GET /accounts/{}/workers/domains/{}': { answer: Single<Domains.DomainGetResponse> };
  'DELETE /accounts/{}/workers/domains/{}': { answer: Domains.DomainDeleteResponse };
  'GET /accounts/{}/access/apps': { query: Unscoped<Applications.ApplicationListParams>; answer: Page<Application> };
  'POST /accounts/{}/access/apps': {
    body: Unscoped<Applications.ApplicationCreateParams.SelfHostedApplication>;
    answer: Single<Application>;
  };
  'GET /accounts/{}/access/apps/{}': { answer: Single<Application> };
  'PUT /accounts/{}/access/apps/{}': {
    body: Unscoped<Applications.ApplicationUpdateParams.SelfHostedApplication>;
    answer: Single<Application>;
  };
  'DELETE /accounts/{}/access/apps/{}': { answer: Single<Applications.ApplicationDeleteResponse> };
  'GET /accounts/{}/access/policies': {
    query: Unscoped<Policies.PolicyListParams>;
    answer: Page<Policies.PolicyGetResponse>;
  };
  'POST /accounts/{}/access/policies': {
    body: Unscoped<Policies.PolicyCreateParams>;
    answer: Single<Policies.PolicyGetResponse>;
  };
  'GET /accounts/{}/access/policies/{}': { answer: Single<Policies.PolicyGetResponse> };
  'PUT /accounts/{}/access/policies/{}': {
    body: Unscoped<Policies.PolicyUpdateParams>;
    answer: Single<Policies.PolicyGetResponse>;
  };
  'DELETE /accounts/{}/access/policies/{}': { answer: Single<Policies.PolicyDeleteResponse> };
  'GET /accounts/{}/access/groups': { query: Unscoped<Groups.GroupListParams>; answer: Page<Groups.GroupGetResponse> };
  'POST /accounts/{}/access/groups': {
    body: Unscoped<Groups.GroupCreateParams>;
    answer: Single<Groups.GroupGetResponse>;
  };
  'GET /accounts/{}/access/groups/{}': { answer: Single<Groups.GroupGetResponse> };
  'PUT /accounts/{}/access/groups/{}': {
    body: Unscoped<Groups.GroupUpdateParams>;
    answer: Single<Groups.GroupGetResponse>;
  };
  'DELETE /accounts/{}/access/groups/{}': { answer: Single<Groups.GroupDeleteResponse> };
  'GET /accounts/{}/access/identity_providers': {
    query: Unscoped<Providers.IdentityProviderListParams>;
    answer: Page<Providers.IdentityProvider>;
  };
  'POST /accounts/{}/access/identity_providers': {
    body: Providers.IdentityProviderParam;
    answer: Single<Providers.IdentityProvider>;
  };
  'GET /accounts/{}/access/identity_providers/{}': { answer: Single<Providers.IdentityProvider> };
  'PUT /accounts/{}/access/identity_providers/{}': {
    body: Providers.IdentityProviderParam;
    answer: Single<Providers.IdentityProvider>;
  };
  'DELETE /accounts/{}/access/identity_providers/{}': { answer: Single<Providers.IdentityProviderDeleteResponse> };
  'GET /accounts/{}/access/service_tokens': {
    query: Unscoped<ServiceTokens.ServiceTokenListParams>;
    answer: Page<ServiceTokens.ServiceToken>;
  };
  'POST /accounts/{}/access/service_tokens': {
    body: Unscoped<ServiceTokens.ServiceTokenCreateParams>;
    answer: Single<ServiceTokens.ServiceTokenCreateResponse>;
  };
  'GET /accounts/{}/access/service_tokens/{}': { answer: Single<ServiceTokens.ServiceToken> };
  'PUT /accounts/{}/access/service_tokens/{}': {
    body: Unscoped<ServiceTokens.ServiceTokenUpdateParams>;
    answer: Single<ServiceTokens.ServiceToken>;
  };
  'DELETE /accounts/{}/access/service_tokens/{}': { answer: Single<ServiceTokens.ServiceToken> };
  'POST /accounts/{}/access/service_tokens/{}/refresh': { answer: Single<ServiceTokens.ServiceToken> };
  'POST /accounts/{}/access/service_tokens/{}/rotate': {
    body: Unscoped<ServiceTokens.ServiceTokenRotateParams>;
    answer: Single<ServiceTokens.ServiceTokenRotateResponse>;
  };
  'GET /accounts/{}/access/organizations': { answer: Single<Organizations.Organization> };
  'GET /zones/{}/settings/{}': { answer: Single<Settings.SettingGetResponse> };
  'PATCH /zones/{}/settings/{}': {
    body: SettingBody;
    answer: Single<Settings.SettingGetResponse>;
  };
  'GET /zones/{}/dnssec': { answer: Single<DNSSEC.DNSSEC> };
  'PATCH /zones/{}/dnssec': { body: Unscoped<DNSSEC.DNSSECEditParams>; answer: Single<DNSSEC.DNSSEC> };
  'GET /zones/{}/dns_settings': { answer: Single<DNSSettings.ZoneGetResponse> };
  'PATCH /zones/{}/dns_settings': {
    body: Unscoped<DNSSettings.ZoneEditParams>;
    answer: Single<DNSSettings.ZoneGetResponse>;
  };
  'GET /zones/{}/ssl/universal/settings': { answer: Single<UniversalSSL.UniversalSSLSettings> };
  'PATCH /zones/{}/ssl/universal/settings': {
    body: Unscoped<UniversalSSL.SettingEditParams>;
    answer: Single<UniversalSSL.UniversalSSLSettings>;
  };
  'GET /zones/{}/bot_management': { answer: Single<Bots.BotManagementGetResponse> };
  'PUT /zones/{}/bot_management': {
    body: BotFields;
    answer: Single<Bots.BotManagementGetResponse>;
  };
  'GET /zones/{}/email/routing': { answer: Single<Email.Settings> };
  'PATCH /zones/{}/email/routing': { body: Unscoped<Email.EmailRoutingEditParams>; answer: Single<Email.Settings> };
  'GET /zones/{}/email/routing/rules/catch_all': { answer: Single<CatchAlls.CatchAllGetResponse> };
  'PUT /zones/{}/email/routing/rules/catch_all': {
    body: Unscoped<CatchAlls.CatchAllUpdateParams>;
    answer: Single<CatchAlls.CatchAllGetResponse>;
  };
  'POST /zones/{}/email/routing/dns': { body: Unscoped<EmailDNS.DNSCreateParams>; answer: Single<Email.Settings> };
  'DELETE /zones/{}/email/routing/dns': { answer: Single<Email.Settings> };
  'GET /zones/{}/email/routing/rules': {
    query: Unscoped<EmailRules.RuleListParams>;
    answer: Page<EmailRules.EmailRoutingRule>;
  };
  'POST /zones/{}/email/routing/rules': {
    body: Unscoped<EmailRules.RuleCreateParams>;
    answer: Single<EmailRules.EmailRoutingRule>;
  };
  'GET /zones/{}/email/routing/rules/{}': { answer: Single<EmailRules.EmailRoutingRule> };
  'PUT /zones/{}/email/routing/rules/{}': {
    body: Unscoped<EmailRules.RuleUpdateParams>;
    answer: Single<EmailRules.EmailRoutingRule>;
  };
  'DELETE /zones/{}/email/routing/rules/{}': { answer: Single<EmailRules.EmailRoutingRule> };
  'GET /accounts/{}/email/routing/addresses': {
    query: Unscoped<Addresses.AddressListParams>;
    answer: Page<Addresses.Address>;
  };
  'POST /accounts/{}/email/routing/addresses': {
    body: Unscoped<Addresses.AddressCreateParams>;
    answer: Single<Addresses.Address>;
  };
  'GET /accounts/{}/email/routing/addresses/{}': { answer: Single<Addresses.Address> };
  'DELETE /accounts/{}/email/routing/addresses/{}': { answer: Single<Addresses.Address> };
  'GET /accounts/{}/r2/buckets/{}/cors': { answer: Single<CORS.CORSGetResponse> };
  'PUT /accounts/{}/r2/buckets/{}/cors': {
    body: OfBucket<CORS.CORSUpdateParams>;
    answer: Single<CORS.CORSUpdateResponse>;
  };
  'DELETE /accounts/{}/r2/buckets/{}/cors': { answer: Single<CORS.CORSDeleteResponse> };
  'GET /accounts/{}/r2/buckets/{}/lifecycle': { answer: Single<Lifecycle.LifecycleGetResponse> };
  'PUT /accounts/{}/r2/buckets/{}/lifecycle': {
    body: OfBucket<Lifecycle.LifecycleUpdateParams>;
    answer: Single<Lifecycle.LifecycleUpdateResponse>;
  };
  'GET /accounts/{}/r2/buckets/{}/domains/managed': { answer: Single<ManagedDomain.ManagedListResponse> };
  'PUT /accounts/{}/r2/buckets/{}/domains/managed': {
    body: OfBucket<ManagedDomain.ManagedUpdateParams>;
    answer: Single<ManagedDomain.ManagedUpdateResponse>;
  };
  'GET /accounts/{}/r2/buckets/{}/domains/custom': { answer: Single<BucketDomains.CustomListResponse> };
  'POST /accounts/{}/r2/buckets/{}/domains/custom': {
    body: OfBucket<BucketDomains.CustomCreateParams>;
    answer: Single<BucketDomains.CustomCreateResponse>;
  };
  'GET /accounts/{}/r2/buckets/{}/domains/custom/{}': { answer: Single<BucketDomains.CustomGetResponse> };
  'PUT /accounts/{}/r2/buckets/{}/domains/custom/{}': {
    body: OfBucket<BucketDomains.CustomUpdateParams>;
    answer: Single<BucketDomains.CustomUpdateResponse>;
  };
  'DELETE /accounts/{}/r2/buckets/{}/domains/custom/{}': { answer: Single<BucketDomains.CustomDeleteResponse> };
  'GET /accounts/{}/pages/projects': { query: Unscoped<Projects.ProjectListParams>; answer: Page<Projects.Project> };
  'POST /accounts/{}/pages/projects': {
    body: Unscoped<Projects.ProjectCreateParams>;
    answer: Single<Projects.Project>;
  };
  'GET /accounts/{}/pages/projects/{}': { answer: Single<Projects.Project> };
  'PATCH /accounts/{}/pages/projects/{}': {
    body: Unscoped<Projects.ProjectEditParams>;
    answer: Single<Projects.Project>;
  };
  'DELETE /accounts/{}/pages/projects/{}': { answer: Single<Projects.ProjectDeleteResponse> };
  'GET /accounts/{}/pages/projects/{}/domains': { answer: Many<PagesDomains.DomainListResponse> };
  'POST /accounts/{}/pages/projects/{}/domains': {
    body: Unscoped<PagesDomains.DomainCreateParams>;
    answer: Single<PagesDomains.DomainCreateResponse>;
  };
  'GET /accounts/{}/pages/projects/{}/domains/{}': { answer: Single<PagesDomains.DomainGetResponse> };
  'DELETE /accounts/{}/pages/projects/{}/domains/{}': { answer: Single<PagesDomains.DomainDeleteResponse> };
  'POST /accounts/{}/rulesets': {
    query: DryRun;
    body: Without<Rulesets.RulesetCreateParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'GET /accounts/{}/rulesets/phases/{}/entrypoint': { answer: Ruleset };
  'GET /zones/{}/access/apps': { query: Unscoped<Applications.ApplicationListParams>; answer: Page<Application> };
  'POST /zones/{}/access/apps': {
    body: Unscoped<Applications.ApplicationCreateParams.SelfHostedApplication>;
    answer: Single<Application>;
  };
  'GET /zones/{}/access/apps/{}': { answer: Single<Application> };
  'PUT /zones/{}/access/apps/{}': {
    body: Unscoped<Applications.ApplicationUpdateParams.SelfHostedApplication>;
    answer: Single<Application>;
  };
  'DELETE /zones/{}/access/apps/{}': { answer: Single<Applications.ApplicationDeleteResponse> };
  'POST /zones/{}/email/routing/enable': { answer: Single<Email.Settings> };
  'POST /zones/{}/email/routing/disable': { answer: Single<Email.Settings> };
  'POST /accounts/{}/rules/lists/{}/items': { answer: Single<ListItems.ItemCreateResponse> };
  'PUT /accounts/{}/rulesets/phases/{}/entrypoint': { answer: Ruleset };
  'GET /accounts/{}/rulesets/{}': { answer: Ruleset };
  'DELETE /accounts/{}/rulesets/{}': { query: DryRun; answer: Single<null> };
  'POST /accounts/{}/rulesets/{}/rules': {
    query: DryRun;
    body: Without<Rules.RuleCreateParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'PATCH /accounts/{}/rulesets/{}/rules/{}': {
    query: DryRun;
    body: Without<Rules.RuleEditParams, NotInRulesetBody>;
    answer: Ruleset;
  };
  'DELETE /accounts/{}/rulesets/{}/rules/{}': { query: DryRun; answer: Ruleset };
  'GET /accounts/{}/load_balancers/monitors': { answer: Many<Monitors.Monitor> };
  'POST /accounts/{}/load_balancers/monitors': {
    body: Unscoped<Monitors.MonitorCreateParams>;
    answer: Single<Monitors.Monitor>;
  };
  'GET /accounts/{}/load_balancers/monitors/{}': { answer: Single<Monitors.Monitor> };
  'PUT /accounts/{}/load_balancers/monitors/{}': {
    body: Unscoped<Monitors.MonitorUpdateParams>;
    answer: Single<Monitors.Monitor>;
  };
  'PATCH /accounts/{}/load_balancers/monitors/{}': {
    body: Unscoped<Monitors.MonitorEditParams>;
    answer: Single<Monitors.Monitor>;
  };
  'DELETE /accounts/{}/load_balancers/monitors/{}': { answer: Single<Monitors.MonitorDeleteResponse> };
  'GET /accounts/{}/load_balancers/monitors/{}/references': { answer: Many<MonitorReferences.ReferenceGetResponse> };
  'GET /accounts/{}/load_balancers/pools': { query: Unscoped<Pools.PoolListParams>; answer: Many<Pools.Pool> };
  'POST /accounts/{}/load_balancers/pools': { body: Unscoped<Pools.PoolCreateParams>; answer: Single<Pools.Pool> };
  'GET /accounts/{}/load_balancers/pools/{}': { answer: Single<Pools.Pool> };
  'PUT /accounts/{}/load_balancers/pools/{}': { body: Unscoped<Pools.PoolUpdateParams>; answer: Single<Pools.Pool> };
  'PATCH /accounts/{}/load_balancers/pools/{}': { body: Unscoped<Pools.PoolEditParams>; answer: Single<Pools.Pool> };
  'DELETE /accounts/{}/load_balancers/pools/{}': { answer: Single<Pools.PoolDeleteResponse> };
  'GET /accounts/{}/load_balancers/pools/{}/references': { answer: Many<PoolReferences.ReferenceGetResponse> };
  'GET /accounts/{}/load_balancers/pools/{}/health': { answer: Single<PoolHealth.HealthGetResponse> };
  'GET /zones/{}/load_balancers': { answer: Many<Balancers.LoadBalancer> };
  'POST /zones/{}/load_balancers': {
    body: Unscoped<Balancers.LoadBalancerCreateParams>;
    answer: Single<Balancers.LoadBalancer>;
  };
  'GET /zones/{}/load_balancers/{}': { answer: Single<Balancers.LoadBalancer> };
  'PUT /zones/{}/load_balancers/{}': {
    body: Unscoped<Balancers.LoadBalancerUpdateParams>;
    answer: Single<Balancers.LoadBalancer>;
  };
  'PATCH /zones/{}/load_balancers/{}': {
    body: Unscoped<Balancers.LoadBalancerEditParams>;
    answer: Single<Balancers.LoadBalancer>;
  };
  'DELETE /zones/{}/load_balancers/{}': { answer: Single<Balancers.LoadBalancerDeleteResponse> };
  'GET /zones/{}/healthchecks': { query: Unscoped<Checks.HealthcheckListParams>; answer: Page<Checks.Healthcheck> };
  'POST /zones/{}/healthchecks': { body: Unscoped<Checks.HealthcheckCreateParams>; answer: Single<Checks.Healthcheck> };
  'GET /zones/{}/healthchecks/{}': { answer: Single<Checks.Healthcheck> };
  'PUT /zones/{}/healthchecks/{}': {
    body: Unscoped<Checks.HealthcheckUpdateParams>;
    answer: Single<Checks.Healthcheck>;
  };
  'PATCH /zones/{}/healthchecks/{}': {
    body: Unscoped<Checks.HealthcheckEditParams>;
    answer: Single<Checks.Healthcheck>;
  };
  'DELETE /zones/{}/healthchecks/{}': { answer: Single<Checks.HealthcheckDeleteResponse> };
  'GET /accounts/{}/alerting/v3/policies': { answer: Many<Alerts.Policy> };
  'POST /accounts/{}/alerting/v3/policies': {
    body: Unscoped<Alerts.PolicyCreateParams>;
    answer: Single<Alerts.PolicyCreateResponse>;
  };
  'GET /accounts/{}/alerting/v3/policies/{}': { answer: Single<Alerts.Policy> };
  'PUT /accounts/{}/alerting/v3/policies/{}': {
    body: Unscoped<Alerts.PolicyUpdateParams>;
    answer: Single<Alerts.PolicyUpdateResponse>;
  };
  'DELETE /accounts/{}/alerting/v3/policies/{}': { answer: Single<null> };
  'GET /accounts/{}/alerting/v3/destinations/webhooks': { answer: Many<Webhook> };
  'POST /accounts/{}/alerting/v3/destinations/webhooks': {
    body: Unscoped<Webhooks.WebhookCreateParams>;
    answer: Single<Webhooks.WebhookCreateResponse>;
  };
  'GET /accounts/{}/alerting/v3/destinations/webhooks/{}': { answer: Single<Webhook> };
  'PUT /accounts/{}/alerting/v3/destinations/webhooks/{}': {
    body: Unscoped<Webhooks.WebhookUpdateParams>;
    answer: Single<Webhooks.WebhookUpdateResponse>;
  };
  'DELETE /accounts/{}/alerting/v3/destinations/webhooks/{}': { answer: Single<null> };
  'GET /accounts/{}/logpush/jobs': { answer: Many<Jobs.LogpushJob> };
  'POST /accounts/{}/logpush/jobs': { body: Unscoped<Jobs.JobCreateParams>; answer: Single<Jobs.LogpushJob> };
  'GET /accounts/{}/logpush/jobs/{}': { answer: Single<Jobs.LogpushJob> };
  'PUT /accounts/{}/logpush/jobs/{}': { body: Unscoped<Jobs.JobUpdateParams>; answer: Single<Jobs.LogpushJob> };
  'DELETE /accounts/{}/logpush/jobs/{}': { answer: Single<Jobs.JobDeleteResponse> };
  'GET /zones/{}/logpush/jobs': { answer: Many<Jobs.LogpushJob> };
  'POST /zones/{}/logpush/jobs': { body: Unscoped<Jobs.JobCreateParams>; answer: Single<Jobs.LogpushJob> };
  'GET /zones/{}/logpush/jobs/{}': { answer: Single<Jobs.LogpushJob> };
  'PUT /zones/{}/logpush/jobs/{}': { body: Unscoped<Jobs.JobUpdateParams>; answer: Single<Jobs.LogpushJob> };
  'DELETE /zones/{}/logpush/jobs/{}': { answer: Single<Jobs.JobDeleteResponse> };
  'GET /accounts/{}/hyperdrive/configs': {
    query: Unscoped<Hyperdrive.ConfigListParams>;
    answer: Page<Hyperdrive.ConfigGetResponse>;
  };
  'POST /accounts/{}/hyperdrive/configs': {
    body: Unscoped<Hyperdrive.ConfigCreateParams.HyperdriveHyperdriveConfigCreateWithOrigin>;
    answer: Single<Hyperdrive.ConfigGetResponse>;
  };
  'GET /accounts/{}/hyperdrive/configs/{}': { answer: Single<Hyperdrive.ConfigGetResponse> };
  'PUT /accounts/{}/hyperdrive/configs/{}': {
    body: Unscoped<Hyperdrive.ConfigUpdateParams>;
    answer: Single<Hyperdrive.ConfigGetResponse>;
  };
  'PATCH /accounts/{}/hyperdrive/configs/{}': { body: HyperdriveEdit; answer: Single<Hyperdrive.ConfigGetResponse> };
  'DELETE /accounts/{}/hyperdrive/configs/{}': { answer: Single<Hyperdrive.ConfigDeleteResponse> };
  'GET /zones/{}/argo/tiered_caching': { answer: Single<TieredCaching.TieredCachingGetResponse> };
  'PATCH /zones/{}/argo/tiered_caching': {
    body: Unscoped<TieredCaching.TieredCachingEditParams>;
    answer: Single<TieredCaching.TieredCachingEditResponse>;
  };
  'GET /zones/{}/argo/smart_routing': { answer: Single<SmartRouting.SmartRoutingGetResponse> };
  'PATCH /zones/{}/argo/smart_routing': {
    body: Unscoped<SmartRouting.SmartRoutingEditParams>;
    answer: Single<SmartRouting.SmartRoutingEditResponse>;
  };
  'GET /zones/{}/cache/tiered_cache_smart_topology_enable': { answer: Single<Topology.SmartTieredCacheGetResponse> };
  'PATCH /zones/{}/cache/tiered_cache_smart_topology_enable': {
    body: Unscoped<Topology.SmartTieredCacheEditParams>;
    answer: Single<Topology.SmartTieredCacheEditResponse>;
  };
  /** What every operation answers that refuses. */
  refusal: { answer: Refusal };
}
