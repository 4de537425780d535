// What manifests/settings.yaml means in the SDK's terms. The compiler notices a setting that a new SDK adds.
import type { SettingGetResponse } from 'cloudflare/resources/zones/settings';

/** The settings that are read-only or retired, for which ZoneSettings has no field. */
type Unmanaged =
  | 'advanced_ddos'
  | 'brotli'
  | 'cname_flattening'
  | 'edge_cache_ttl'
  | 'mirage'
  | 'orange_to_orange'
  | 'privacy_pass'
  | 'response_buffering'
  | 'server_side_exclude'
  | 'sha1_support'
  | 'tls_1_2_only'
  | 'waf';

/** `ssl_recommender` is not among them: its ID is optional, and it has no value. */
export type Setting = Extract<SettingGetResponse, { id: string }>;

export const SETTINGS: { [Each in Setting as Exclude<Each['id'], Unmanaged>]: Each['value'] } = {
  '0rtt': 'on',
  aegis: { enabled: true, pool_id: 'pool' },
  always_online: 'on',
  always_use_https: 'on',
  automatic_https_rewrites: 'off',
  automatic_platform_optimization: {
    enabled: true,
    wp_plugin: true,
    hostnames: ['site.example'],
    cf: false,
    wordpress: false,
    cache_by_device_type: false,
  },
  browser_cache_ttl: 0,
  browser_check: 'off',
  cache_level: 'basic',
  challenge_ttl: 900,
  china_network_enabled: 'on',
  ciphers: ['AES128-SHA'],
  content_converter: 'on',
  development_mode: 'on',
  early_hints: 'on',
  email_obfuscation: 'off',
  h2_prioritization: 'custom',
  hotlink_protection: 'on',
  http2: 'off',
  http3: 'off',
  image_resizing: 'on',
  ip_geolocation: 'off',
  ipv6: 'off',
  max_upload: 500,
  min_tls_version: '1.2',
  nel: { enabled: false },
  opportunistic_encryption: 'off',
  opportunistic_onion: 'off',
  origin_error_page_pass_thru: 'on',
  origin_h2_max_streams: 50,
  origin_max_http_version: '2',
  polish: 'lossy',
  pre_render: 'on',
  prefetch_preload: 'on',
  proxy_read_timeout: 300,
  pseudo_ipv4: 'add_header',
  redirects_for_ai_training: 'on',
  replace_insecure_js: 'on',
  rocket_loader: 'on',
  search_for_agents: 'on',
  security_header: {
    strict_transport_security: { enabled: true, max_age: 300, include_subdomains: true, preload: false, nosniff: false },
  },
  security_level: 'high',
  sort_query_string_for_cache: 'on',
  ssl: 'strict',
  tls_1_3: 'zrt',
  tls_client_auth: 'on',
  transformations: 'open',
  transformations_allowed_origins: 'example.com',
  true_client_ip_header: 'on',
  webmcp_enabled: 'on',
  webmcp_packs: 'dom',
  webp: 'on',
  websockets: 'off',
};
