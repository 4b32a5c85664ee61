# Says who is told of Gavel's alerts. Take the # off one of the two ways, and put in your addresses.
route:
  receiver: staff
  group_by: [venue, alertname]
  repeat_interval: 1h
receivers:
  - name: staff
    # email_configs:
    #   - {to: operations@example.com, from: alerts@example.com, smarthost: "smtp.example.com:587"}
    # webhook_configs:
    #   - url: https://pager.example.com/alerts
