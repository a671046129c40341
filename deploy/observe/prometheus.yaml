# Prometheus for compose/tiered.yaml.
global: {scrape_interval: 15s, evaluation_interval: 15s}
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: jofka
    static_configs: [{targets: ["node1:8080", "node2:8080", "node3:8080"]}]
