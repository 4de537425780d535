apiVersion: v1
kind: List
items:
- &record
  apiVersion: kflare.dev/v1alpha1
  kind: DNSRecord
  metadata: {name: anchor}
  spec: &spec {zoneRef: {name: example-com}, name: anchor, type: A, content: 192.0.2.1, ttl: 60}
- {<<: *record, metadata: {name: before}, spec: {ttl: 120, <<: *spec, name: before}}
- {<<: *record, metadata: {name: several}, spec: {<<: [{ttl: 180}, *spec], name: several}}
- {<<: *record, metadata: {name: alias-0}, spec: {<<: *spec, name: alias-0}}
- {<<: *record, metadata: {name: alias-1}, spec: {<<: *spec, name: alias-1}}
- {<<: *record, metadata: {name: alias-2}, spec: {<<: *spec, name: alias-2}}
- {<<: *record, metadata: {name: alias-3}, spec: {<<: *spec, name: alias-3}}
- {<<: *record, metadata: {name: alias-4}, spec: {<<: *spec, name: alias-4}}
- {<<: *record, metadata: {name: alias-5}, spec: {<<: *spec, name: alias-5}}
- {<<: *record, metadata: {name: alias-6}, spec: {<<: *spec, name: alias-6}}
- {<<: *record, metadata: {name: alias-7}, spec: {<<: *spec, name: alias-7}}
- {<<: *record, metadata: {name: alias-8}, spec: {<<: *spec, name: alias-8}}
- {<<: *record, metadata: {name: alias-9}, spec: {<<: *spec, name: alias-9}}
- {<<: *record, metadata: {name: alias-10}, spec: {<<: *spec, name: alias-10}}
- {<<: *record, metadata: {name: alias-11}, spec: {<<: *spec, name: alias-11}}
- {<<: *record, metadata: {name: alias-12}, spec: {<<: *spec, name: alias-12}}
- {<<: *record, metadata: {name: alias-13}, spec: {<<: *spec, name: alias-13}}
- {<<: *record, metadata: {name: alias-14}, spec: {<<: *spec, name: alias-14}}
- {<<: *record, metadata: {name: alias-15}, spec: {<<: *spec, name: alias-15}}
- {<<: *record, metadata: {name: alias-16}, spec: {<<: *spec, name: alias-16}}
- {<<: *record, metadata: {name: alias-17}, spec: {<<: *spec, name: alias-17}}
- {<<: *record, metadata: {name: alias-18}, spec: {<<: *spec, name: alias-18}}
- {<<: *record, metadata: {name: alias-19}, spec: {<<: *spec, name: alias-19}}
- {<<: *record, metadata: {name: alias-20}, spec: {<<: *spec, name: alias-20}}
- {<<: *record, metadata: {name: alias-21}, spec: {<<: *spec, name: alias-21}}
- {<<: *record, metadata: {name: alias-22}, spec: {<<: *spec, name: alias-22}}
- {<<: *record, metadata: {name: alias-23}, spec: {<<: *spec, name: alias-23}}
- {<<: *record, metadata: {name: alias-24}, spec: {<<: *spec, name: alias-24}}
- {<<: *record, metadata: {name: alias-25}, spec: {<<: *spec, name: alias-25}}
- {<<: *record, metadata: {name: alias-26}, spec: {<<: *spec, name: alias-26}}
- {<<: *record, metadata: {name: alias-27}, spec: {<<: *spec, name: alias-27}}
- {<<: *record, metadata: {name: alias-28}, spec: {<<: *spec, name: alias-28}}
- {<<: *record, metadata: {name: alias-29}, spec: {<<: *spec, name: alias-29}}
- {<<: *record, metadata: {name: alias-30}, spec: {<<: *spec, name: alias-30}}
- {<<: *record, metadata: {name: alias-31}, spec: {<<: *spec, name: alias-31}}
- {<<: *record, metadata: {name: alias-32}, spec: {<<: *spec, name: alias-32}}
- {<<: *record, metadata: {name: alias-33}, spec: {<<: *spec, name: alias-33}}
- {<<: *record, metadata: {name: alias-34}, spec: {<<: *spec, name: alias-34}}
- {<<: *record, metadata: {name: alias-35}, spec: {<<: *spec, name: alias-35}}
- {<<: *record, metadata: {name: alias-36}, spec: {<<: *spec, name: alias-36}}
- {<<: *record, metadata: {name: alias-37}, spec: {<<: *spec, name: alias-37}}
- {<<: *record, metadata: {name: alias-38}, spec: {<<: *spec, name: alias-38}}
- {<<: *record, metadata: {name: alias-39}, spec: {<<: *spec, name: alias-39}}
- {<<: *record, metadata: {name: alias-40}, spec: {<<: *spec, name: alias-40}}
- {<<: *record, metadata: {name: alias-41}, spec: {<<: *spec, name: alias-41}}
- {<<: *record, metadata: {name: alias-42}, spec: {<<: *spec, name: alias-42}}
- {<<: *record, metadata: {name: alias-43}, spec: {<<: *spec, name: alias-43}}
- {<<: *record, metadata: {name: alias-44}, spec: {<<: *spec, name: alias-44}}
- {<<: *record, metadata: {name: alias-45}, spec: {<<: *spec, name: alias-45}}
- {<<: *record, metadata: {name: alias-46}, spec: {<<: *spec, name: alias-46}}
- {<<: *record, metadata: {name: alias-47}, spec: {<<: *spec, name: alias-47}}
- {<<: *record, metadata: {name: alias-48}, spec: {<<: *spec, name: alias-48}}
- {<<: *record, metadata: {name: alias-49}, spec: {<<: *spec, name: alias-49}}
