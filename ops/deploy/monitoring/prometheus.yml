# Put in the status port of each node and the metrics port of each other process.
# Each further shard of a venue gets an entry of its own, with a label such as venue: main/shard1.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yml]
# The Alertmanager of alertmanager.yml, which sends the alerts to people.
alerting: {alertmanagers: [{static_configs: [{targets: ["localhost:9093"]}]}]}
scrape_configs:
  - job_name: gavel
    static_configs:
      - labels: {venue: main}
        targets: ["10.0.0.1:9006", "10.0.0.2:9006", "10.0.0.3:9006", "10.0.0.4:9101", "10.0.0.4:9106"]
