//! An administrator's client for a real API server. It installs kflare's prerequisites, and applies, patches and
//! deletes objects as a user would.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use harness::scenario::ObjectName;
use harness::world::{ResourceType, SECRET_NAMESPACE};
use k8s_openapi::api::authentication::v1::{TokenRequest, TokenRequestSpec};
use k8s_openapi::api::core::v1::ServiceAccount;
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, Patch, PatchParams, PostParams};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::core::{ApiResource, GroupVersionKind};
use kube::{Client, Error};
use sandbox::kubernetes::ApiServer;
use serde_json::Value;
use tokio::time::Instant;

/// How long new definitions may take to be served: the API server learns of them within a second or two.
const SERVED_MAX: Duration = Duration::from_secs(60);

/// The ServiceAccount that deploy/rbac makes for the operator.
pub(crate) const ACCOUNT: &str = "kflare";

/// The one that deploy/ingress makes for an operator that serves Ingresses alone.
pub(super) const ALONE: &str = "kflare-ingress";

/// Between two looks at what takes a moment.
pub(super) const LOOK: Duration = Duration::from_millis(50);

/// How long the token of the operator's account lasts: far above a run, and below the server's default bound.
const TOKEN_SECONDS: i64 = 4 * 3_600;

/// A real API server.
#[derive(Clone)]
pub(crate) struct Cluster {
    pub(super) client: Client,
    folder: PathBuf,
}

impl Cluster {
    /// The server whose files lie in a folder, as testing/kube-apiserver lays them out.
    pub(crate) async fn open(folder: &Path) -> anyhow::Result<Self> {
        let kubeconfig = Kubeconfig::read_from(folder.join("kubeconfig"))?;
        let mut config =
            kube::Config::from_custom_kubeconfig(kubeconfig, &KubeConfigOptions::default()).await?;
        // The server is on loopback, and a retry would hide the failure that a scenario should report.
        config.proxy_url = None;
        config.default_retry = false;
        Ok(Self { client: Client::try_from(config)?, folder: folder.to_owned() })
    }

    /// What it says its version is.
    pub(crate) async fn version(&self) -> Option<String> {
        Some(self.client.apiserver_version().await.ok()?.git_version)
    }

    /// A file of its folder.
    pub(super) fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// The API server's audit log.
    pub(crate) fn audit_log(&self) -> PathBuf {
        self.file("audit.log")
    }

    /// The kubeconfig of an operator's own account.
    pub(crate) fn account(&self, name: &str) -> PathBuf {
        self.file(&format!("account-{name}"))
    }

    /// What an administrator does before the operator runs: definitions, roles, and the accounts that they are bound to.
    pub(crate) async fn install(&self, roles: &str) -> anyhow::Result<()> {
        for definition in kinds::CRDS {
            let definition: Value = serde_json::from_str(definition).context("a definition is no JSON")?;
            self.put(definition).await.map_err(anyhow::Error::msg).context("a definition is refused")?;
        }
        let roles: Vec<Value> = serde_saphyr::from_multiple(roles).context("the roles cannot be read")?;
        let accounts: Vec<String> = roles
            .iter()
            .filter(|object| object["kind"] == "ServiceAccount")
            .filter_map(|account| account["metadata"]["name"].as_str().map(str::to_owned))
            .collect();
        for mut role in roles {
            // As deploy/gateway asks of those who use deploy/ingress.
            if role["metadata"]["name"] == "kflare-gateway"
                && let Some(Value::Array(subjects)) = role.get_mut("subjects")
            {
                subjects.push(serde_json::json!({ "kind": "ServiceAccount", "name": ALONE, "namespace": SECRET_NAMESPACE }));
            }
            self.put(role).await.map_err(anyhow::Error::msg).context("a role is refused")?;
        }
        for kind in kinds::KINDS {
            self.served(kind.name).await.map_err(anyhow::Error::msg)?;
        }
        for account in accounts {
            self.write_account(&account).await?;
        }
        Ok(())
    }

    /// Waits until the kind of a new CRD can be listed.
    async fn served(&self, kind: &str) -> Result<(), String> {
        let began = Instant::now();
        while let Err(error) = self.everywhere(kind)?.list(&ListParams::default()).await {
            if began.elapsed() > SERVED_MAX {
                return Err(format!("{kind} is not served: {}", said(error)));
            }
            tokio::time::sleep(LOOK).await;
        }
        Ok(())
    }

    async fn write_account(&self, name: &str) -> anyhow::Result<()> {
        let accounts: Api<ServiceAccount> = Api::namespaced(self.client.clone(), SECRET_NAMESPACE);
        let spec =
            TokenRequestSpec { expiration_seconds: Some(TOKEN_SECONDS), ..TokenRequestSpec::default() };
        let asked = TokenRequest { spec, ..TokenRequest::default() };
        let made = accounts.create_token_request(name, &PostParams::default(), &asked).await?;
        let token = made.status.context("the API server gives no token")?.token;
        let admin = std::fs::read_to_string(self.file("kubeconfig"))?;
        let server = admin.lines().find_map(|line| line.split("server: \"").nth(1)?.split('"').next());
        let server = server.context("the administrator's kubeconfig names no server")?;
        let authority = self.file("certificates/apiserver.crt");
        let text = format!(
            "apiVersion: v1\nkind: Config\ncurrent-context: kflare\n\
             contexts: [{{name: kflare, context: {{cluster: test, user: kflare}}}}]\n\
             clusters: [{{name: test, cluster: {{server: {server:?}, certificate-authority: {authority:?}}}}}]\n\
             users: [{{name: kflare, user: {{token: {token:?}}}}}]\n"
        );
        std::fs::write(self.account(name), text).context("cannot write the account's kubeconfig")
    }

    /// Creates or changes an object as `kubectl apply` does, which remembers what it set.
    pub(crate) async fn apply(&self, mut object: Value) -> Result<(), String> {
        // Each kind is requested in one version, and those that have several differ only in its name.
        object["apiVersion"] = known(object["kind"].as_str().unwrap_or_default())?.0.api_version.into();
        let defined = object["spec"]["names"]["kind"].as_str().and_then(ResourceType::named);
        let (api, name) = self.place_of(&object)?;
        let found = api.get_opt(&name).await.map_err(said)?.map(value).transpose()?;
        let wanted = ApiServer::client_side_apply(found.as_ref(), object);
        self.write(&api, &name, found.is_some(), wanted).await?;
        match defined {
            Some(defined) => self.served(&defined.kind).await,
            None => Ok(()),
        }
    }

    /// Creates an object, or merges it into the one that is there.
    async fn put(&self, object: Value) -> Result<(), String> {
        let (api, name) = self.place_of(&object)?;
        let is_there = api.get_opt(&name).await.map_err(said)?.is_some();
        self.write(&api, &name, is_there, object).await
    }

    async fn write(
        &self,
        api: &Api<DynamicObject>,
        name: &str,
        is_there: bool,
        wanted: Value,
    ) -> Result<(), String> {
        if is_there {
            return api
                .patch(name, &PatchParams::default(), &Patch::Merge(wanted))
                .await
                .map(drop)
                .map_err(said);
        }
        let object: DynamicObject = serde_json::from_value(wanted).map_err(|error| error.to_string())?;
        api.create(&PostParams::default(), &object).await.map(drop).map_err(said)
    }

    /// Asks for an object's deletion.
    pub(crate) async fn delete(&self, object: &ObjectName) -> Result<(), String> {
        self.of(object)?.delete(&object.name, &DeleteParams::default()).await.map(drop).map_err(said)
    }

    /// Merges a patch into an object.
    pub(crate) async fn patch(&self, object: &ObjectName, patch: Value) -> Result<(), String> {
        let patch = Patch::Merge(patch);
        self.of(object)?.patch(&object.name, &PatchParams::default(), &patch).await.map(drop).map_err(said)
    }

    /// Merges a patch into an object's status.
    pub(super) async fn patch_status(&self, object: &ObjectName, patch: Value) -> Result<(), String> {
        let patch = Patch::Merge(serde_json::json!({ "status": patch }));
        let api = self.of(object)?;
        api.patch_status(&object.name, &PatchParams::default(), &patch).await.map(drop).map_err(said)
    }

    /// An object, if there is one.
    pub(super) async fn find(&self, object: &ObjectName) -> Result<Option<Value>, String> {
        self.of(object)?.get_opt(&object.name).await.map_err(said)?.map(value).transpose()
    }

    /// All objects of a kind; none if it is not served.
    pub(crate) async fn list(&self, kind: &str) -> Result<Vec<Value>, String> {
        self.objects(kind).await?.into_iter().map(value).collect()
    }

    pub(super) async fn objects(&self, kind: &str) -> Result<Vec<DynamicObject>, String> {
        match self.everywhere(kind)?.list(&ListParams::default()).await {
            Err(Error::Api(status)) if status.code == 404 => Ok(Vec::new()),
            listed => Ok(listed.map_err(said)?.items),
        }
    }

    /// All objects of a kind in all namespaces.
    pub(super) fn everywhere(&self, kind: &str) -> Result<Api<DynamicObject>, String> {
        self.within(kind, "")
    }

    /// The objects of a kind in a namespace, or all where it is empty.
    pub(super) fn within(&self, kind: &str, namespace: &str) -> Result<Api<DynamicObject>, String> {
        let (_, resource) = known(kind)?;
        Ok(match namespace {
            "" => Api::all_with(self.client.clone(), &resource),
            namespace => Api::namespaced_with(self.client.clone(), namespace, &resource),
        })
    }

    fn of(&self, object: &ObjectName) -> Result<Api<DynamicObject>, String> {
        self.within(&object.resource.kind, &object.namespace)
    }

    /// Where a manifest's object is, and its name. As for kubectl, no namespace means `default`.
    fn place_of(&self, object: &Value) -> Result<(Api<DynamicObject>, String), String> {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let kind = text(&object["kind"]);
        let namespace = match text(&object["metadata"]["namespace"]) {
            _ if !known(&kind)?.0.namespaced => String::new(),
            namespace if namespace.is_empty() => "default".to_owned(),
            namespace => namespace,
        };
        let api = self.within(&kind, &namespace)?;
        Ok((api, text(&object["metadata"]["name"])))
    }
}

/// A kind that scenarios know, and how it is asked for.
fn known(kind: &str) -> Result<(&'static ResourceType, ApiResource), String> {
    let known = ResourceType::named(kind).ok_or_else(|| format!("scenarios know no kind {kind}"))?;
    let (group, version) = known.api_version.split_once('/').unwrap_or(("", known.api_version));
    let regular = format!("{}{}", known.singular, if kind.ends_with('s') { "es" } else { "s" });
    let plural = kinds::kind(&known.kind).map_or(regular, |it| it.plural.to_owned());
    Ok((
        known,
        ApiResource::from_gvk_with_plural(&GroupVersionKind::gvk(group, version, &known.kind), &plural),
    ))
}

fn value(object: DynamicObject) -> Result<Value, String> {
    serde_json::to_value(object).map_err(|error| error.to_string())
}

/// What the API server says.
pub(super) fn said(error: Error) -> String {
    match error {
        Error::Api(status) => status.message.clone(),
        error => error.to_string(),
    }
}
