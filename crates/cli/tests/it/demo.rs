//! Starts the built-in sandbox and runs the commands that its first screen suggests.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::{env, fs, process};

use serde_json::Value;

/// Stops the sandbox, also if the test fails.
struct Sandbox(Child);

impl Drop for Sandbox {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn status_and_check_find_the_demo_healthy() {
    let kubeconfig = env::temp_dir().join(format!("kflare-{}-demo.kubeconfig", process::id()));
    let mut start = Command::new(env!("CARGO_BIN_EXE_kflare"));
    start.args(["sandbox", "--kubeconfig"]).arg(&kubeconfig).env_clear().stdout(Stdio::piped());
    let mut sandbox = Sandbox(start.spawn().unwrap());
    let mut lines = BufReader::new(sandbox.0.stdout.take().unwrap()).lines().map(Result::unwrap);
    let commands = Vec::from_iter(lines.by_ref().skip_while(|it| !it.starts_with("  export")).take(4));
    let [cluster, cloudflare, status, check] = commands.as_slice() else { panic!("{commands:?}") };
    // Without this variable, `kflare check` does not check the token.
    assert!(cloudflare.starts_with("  export CLOUDFLARE_API_URL=http://127.0.0.1:"), "{cloudflare}");
    assert!(status.ends_with(" status") && check.ends_with(" check"), "{commands:?}");
    lines.find(|it| it.starts_with("Settled:")).unwrap();

    let run = |command: &str| {
        let script = format!("{cluster}\n{cloudflare}\n{command}");
        let output = Command::new("/bin/sh").args(["-ec", &script]).env_clear().output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success(), "{command}:\n{text}");
        text
    };
    let checked = run(check);
    assert!(checked.contains("the token is active"), "{checked}");
    // The demo has kflare's defaults, which include a single cloudflared.
    let mut warnings = checked.lines().filter(|line| line.starts_with("warn"));
    assert!(warnings.all(|line| line.contains("with one replica")), "{checked}");
    let report: Value = serde_json::from_str(&run(&format!("{status} -o json"))).unwrap();
    fs::remove_file(kubeconfig).unwrap();
    let hosts = report["hosts"].as_array().unwrap();
    assert!(hosts.iter().all(|host| host["state"] == "ok"), "{report:#}");
    for (name, access) in [("shop", "public"), ("grafana", "protected"), ("wiki", "public")] {
        let host = hosts.iter().find(|host| host["name"] == format!("{name}.example.com")).unwrap();
        assert_eq!(host["access"], access, "{host:#}");
    }
}
