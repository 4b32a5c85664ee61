package io.gavel.ops.launcher;

import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.ArrayList;
import java.util.List;

/** Calls as people type them, which end the help of the commands that they name. Every command has one. */
public final class Examples
{
    private static final String CALLS = """
        demo
        demo --for 60s --symbols 3
        demo --venues 3
        demo --broker
        broker serve --config broker.properties
        sandbox
        sandbox market.yaml --speed 0 --seed 7
        sandbox --replay morning.itch --speed 60 --for 60s
        init venue
        init venue --hosts host1,host2,host3 --backup /mnt/backup
        init venue --hosts host1,host2,host3 --standby far1,far2,far3 --no-backup --private-network
        up venue
        up venue/host1 --for 60s
        down
        down venue
        apply venue/market.yaml --dry-run
        apply listings.csv --why "new listings"
        apply brokers.csv --list participants --secrets passwords
        export --venue venue
        node --config node0.properties
        gateway --config gateway.properties
        drop-copy serve --port 8090
        drop-copy read --url ws://127.0.0.1:8090/v1/drop-copy --participant alice-copy --from 1
        kafka-export --bootstrap 127.0.0.1:9092
        kafka-export --bootstrap kafka1:9093,kafka2:9093 --client-properties kafka.properties --replicas 3
        client-gateway serve --participant web --master-key-file master.key --data data --port 8091
        fix session add BOB --for bob
        fix session add BOB-COPY --for bob --drop-copy --address 10.1.0.0/16
        fix session list
        fix session remove BOB
        fix logon --for 60s
        fix logon --reset --to 10.0.0.5:9878 --sender BOB-COPY --password-file copy.password --after 0
        fix order AAPL buy 10
        fix order AAPL buy 100 300.00 --id first --field 59=1
        fix cancel AAPL buy first
        fix book AAPL --for 10s --raw
        fix send "35=x|320=list|559=4" --fix-version FIX50SP2
        console --port 8092
        reporter --data /var/lib/gavel/reporter
        report statement --account 1 --day yesterday
        report trades --from 2026-03-02 --to 2026-03-06 --output trades.csv
        report tax --of alice --year 2026 --wash-sales AAPL,MSFT
        report orders --symbol AAPL --day yesterday --output orders.csv
        report surveillance --close-minutes 10
        report reconcile
        report reconcile --against balances.csv --day yesterday
        report custody --against bank.csv --day yesterday
        status
        status --members 10.0.0.1:9000,10.0.0.2:9000,10.0.0.3:9000 --json
        hash
        snapshot
        snapshots
        snapshots --data /var/lib/gavel/node0
        explain --for 30s --keep recordings
        explain recordings/node0.jfr recordings/node1.jfr
        verify /var/lib/gavel/node0
        audit /var/lib/gavel/node0 /var/lib/gavel/node1
        describe /var/lib/gavel/node0 --section accounts
        diff /var/lib/gavel/node0 /var/lib/gavel/node1
        log /var/lib/gavel/node0 --from 2026-11-27T14:00:00-05:00 --limit 100
        backup --dir /var/backups/gavel
        plan --orders-per-day 1e9 --symbols 100 --users 10000 --keep 30d
        capacity show
        capacity set 6g --why "the nodes have 10g of heap now"
        activate VERSION --why "every node runs the new release"
        upgrade --from /var/lib/gavel/node0 --to /var/lib/gavel/node0-new
        restore --from /var/backups/gavel --to node0,node1,node2
        restore --from backup --also survivor --to node0,node1,node2 --gateway http://host1:8091/
        recover --from /mnt/backup --key backup.key --to venue
        recover --rehearse --from /mnt/backup --key backup.key --to scratch
        lost --from /var/backups/gavel,/var/lib/gavel/console
        lost --repeat --except 2 --why "restore of 3 March"
        open --why "the lost restrictions are repeated"
        rebuild-node --config node1.properties
        shard add 10.0.1.1:9000,10.0.1.2:9000,10.0.1.3:9000
        shard add --cancel
        shard list
        shard move AAPL 1 --dry-run
        shard move AAPL 1 --why "balancing the load"
        shard reconcile
        shard settle 7 USD --why "debt of the restore"
        shard fund 7 5000.00 USD --to 1
        shard lease 15s --why "stops must hold everywhere"
        shard lift --shard 1 --why "shard 2 is switched off"
        courier --venue venue --metrics-port 9107
        members list --venue venue
        members set host1,host2,host3,host4,host5 --venue venue
        members replace host3 host4 --venue venue
        members standby far1,far2,far3 --venue venue
        members resume --config node0.properties
        promote --venue venue --yes
        purge --backup /var/backups/gavel --dry-run
        alerts migrate --data gateway-data --to jdbc:postgresql://db/gavel?user=gavel
        consumer list
        consumer forget reports
        why 4294967297
        why --account 3 --from 2026-12-01T14:30:00Z
        book AAPL --live
        trades AAPL --from 2026-12-01T09:30:00-05:00
        itch listen
        itch listen AAPL --book --for 10s
        itch listen --lines 239.1.1.1:31000,239.1.1.2:31000 --interface eth0
        maker AAPL --lots 1 --for 60s
        maker AAPL --lots 5 --max-position 50 --max-loss 200 --timer 1s
        order new AAPL buy 100 320.14
        order new AAPL sell 100 320.14 --tif GTC --post-only REJECT
        order new AAPL sell 100 --trail 150bps
        order new AAPL sell 100 330.00 --type ONE_CANCELS_OTHER --stop 300.00
        order new AAPL buy 100 320.14 --take-profit 330.00 --stop-loss 310.00
        order new BTC/USD buy --amount 500
        order cancel 4294967297
        order mass-cancel --symbol AAPL --side buy
        order cancel-all --symbol AAPL --why "wrong prices"
        order replace 4294967297 --price 320.20
        order list
        order list --participant bob --symbol AAPL
        account show
        account list
        account add --for bob
        account deposit 5 250000.00 USD --why "wire 88-1"
        account deposit bob 100 AAPL --why "transfer in"
        account withdraw 5 1000.00 USD --why "wire 88-2"
        account transfer 5 6 50.00 USD --why "as bob asked"
        account status 5 SUSPENDED --why "identity in doubt"
        account debts
        account settle 5 USD --why "reversed deposit"
        account settle 5 USD --from 1 --why "the venue bears the loss"
        funding set USD --custodian bank --approval-above 10000 --custodian-day-limit 1000000 --why new
        funding set USD --custodian none --why "the bank is down"
        funding terms
        funding list
        funding list --of bob --asset USD
        funding show 4711
        funding destination add USD token-17
        funding destination list --for bob
        funding destination remove USD token-17 --for bob --why "stolen key"
        funding withdraw 250.00 USD token-17 --id rent-march
        funding cancel 4711
        funding approve 4711 --why "called bob back"
        funding decline 4711 --why "bob did not ask for it"
        funding deposit 5 1000.00 USD --reference wire-88-1 --why "by hand"
        funding deposit 5 1000.00 USD --reference wire-88-1 --status REVERSED --why "recalled"
        funding take 4711 --why "by hand"
        funding complete 4711 --reference wire-88-2 --why "by hand"
        funding fail 4711 --why "no such account"
        funding place 4702 4711 --before 3 --why "paid before the split"
        funding reconcile USD bank.csv --why "restore of 3 March"
        funding reconcile USD bank.csv --custodian bank --end --why "restore of 3 March"
        funding reconcile USD by-hand.csv --own --why "restore of 3 March"
        funding review
        funding review USD --end --why "nothing was paid by hand"
        participant add bob
        participant add bank --role CUSTODIAN
        participant add alice-copy --role DROP_COPY_READER --of alice
        participant list
        participant password --participant alice
        participant password bob --new-password-file bob.password --why "bob forgot it"
        participant disable ops2 --why "left the firm"
        participant enable bob --why "dues are paid"
        participant role rita RISK_OFFICER --why "moved to risk"
        staff list
        staff logon operator SERVICE --why "courier and backup"
        staff logon sealed EMERGENCY --why "password is in the safe"
        staff demand on --why "security policy"
        staff check-provider sso.properties
        staff reset-factor rita --why "lost her phone"
        staff two-person on --participant olga --why "going live"
        proposal list --participant rita
        proposal confirm 4200 --participant rita --why "checked the statement"
        proposal drop 4200 --participant rita --why "wrong account"
        participant lei bob 529900T8BM49AURSDO55 --why "from the membership form"
        participant require bob capacity client executor --why "rule 4.2"
        participant terms
        key new
        key new --for bob --rights read --address 10.1.0.0/16 --expires 2030-12-31T21:00:00Z
        key new --withdraw
        key new --for bank
        key new --ed25519 public.pem
        key list
        key list --participant operator
        key revoke 5f2c9a41d07b43889c1f40aa7e15b2d6 --for bob
        key rotate-master --from master.key --to new.key --why "yearly rotation"
        asset add USD --decimals 2
        asset add AAPL
        asset add BTC --decimals 8
        asset set AAPL --isin US0378331005 --why "reference data"
        asset list
        instrument add AAPL --tick 0.01
        instrument add BTC/USD --tick 10 --lot 0.001
        instrument set AAPL --group 1 --why "listing"
        instrument set AAPL --tick 0.05 --why "tick size regime"
        instrument delist AAPL --why "merger"
        instrument list
        corporate-action split AAPL 3:2 --payer 1 --why "notice 17"
        corporate-action dividend AAPL 0.25 --payer 1 --key 102 --why "third quarter"
        corporate-action rename AAPL APPLE --why "notice 18"
        corporate-action status
        corporate-action list AAPL
        phase
        phase set 1 CLOSED --why "holiday"
        calendar set 1 nyse.json --why "calendar 2026"
        calendar set 1 --defaults --why "calendar 2026"
        calendar show
        day-roll set 17:00 --zone America/New_York --why "as the currency markets"
        day-roll off --why "we close by hand"
        day-roll show
        close-day --why "end of the day"
        halt AAPL --why "news pending"
        resume AAPL --auction 5m --why "news is out"
        collar set AAPL --reference 320.00 --static 1000 --dynamic 300 --pause 2m --why "listing"
        collar list
        fees set --maker 0.20 --taker 0.50 --auction 0.30 --why "fee schedule"
        fees set --maker-rebate 0.10 --taker 0.50 --auction 0.30 --why "fee schedule"
        fees remove --for bob --why "his contract has ended"
        fees show --participant bob
        fees account 1 --why "fee schedule"
        fees list
        bust 90210 --symbol AAPL --why "ruling 17"
        correct 90211 --symbol AAPL --price 320.10 --quantity 100 --why "ruling 18"
        limit set account 5 MAX_DAY_NOTIONAL 1000000 --symbol AAPL --why "application 4711"
        limit set participant alice MAX_ORDER_NOTIONAL 50000 --asset USD --why "typing mistakes"
        limit clear account 5 MAX_DAY_NOTIONAL --symbol AAPL --why "application 4712"
        limit list account 5
        limit use --of alice
        kill participant bob --participant risk --why "runaway algorithm"
        release participant bob --participant risk --why "bob fixed it, by phone"
        credential operator
        credential follower --new
        certificate show venue
        certificate renew venue
        certificate renew venue --days 90 --new-keys
        certificate authority venue
        kit alice --from venue --to alice-kit
        match --input flow.csv --output reports.csv
        match --random --seeds 100
        replay-itch 01302020.NASDAQ_ITCH50.gz --symbol AAPL
        completion
        completion zsh
        shell
        context add prod --venue venue.properties
        context add test --members 10.0.1.1:9000 --gateway http://10.0.1.1:8080/ --participant risk
        context use prod
        context use --none
        context list
        context remove test
        doctor
        doctor --config node0.properties
        doctor --go-live --venue venue --prometheus http://monitor:9090
        status --watch
        top
        top --context prod --every 5s
        test
        dist
        drill list
        drill leader-kill --rounds 20
        drill rolling-upgrade --from /opt/gavel-old
        drill shard-split --from /opt/gavel-old
        drill simulation --rounds 1000
        bench alerts
        bench all --page docs/internals/benchmarks.md
        bench all --only engine,cluster --against ../gavel-old
        bench broker
        bench cluster
        bench customers --customers 10000,100000
        bench day --engine 1e8 --cluster 1e7
        bench durability --dir /var/lib/gavel
        bench engine --only normal
        bench failover --rounds 20
        bench fanout
        bench fanout --clients 1000 --seconds 30
        bench feeds
        bench gateway-restart --events 10000000
        bench recovery --orders 100000
        bench fix
        bench fix --sessions 5 --warm-up 20
        bench reports --orders 1e6 --executions 1e6 --kafka-orders 1e6
        bench rest
        bench rest --traders 100 --warm-up 20
        bench shards
        bench shards --shards 1,2 --nodes 3
        bench venue
        bench venue --rate 10000 --seconds 60 --flat-out 10
        bench idle --rounds 1
        bench ipc
        bench itch
        bench maker
        bench cluster --rate 43000 --explain
        """;

    private Examples()
    {
    }

    /** Ends the help of every command with its examples, and that of a group with those of its commands. */
    public static void addTo(final CommandLine gavel)
    {
        CALLS.lines().forEach(call ->
        {
            CommandLine command = gavel;
            for (final String word : call.split(" "))
            {
                command = command.getSubcommands().get(word);
                if (command == null)
                {
                    break;
                }
                add(command.getCommandSpec().usageMessage(), call);
            }
        });
    }

    private static void add(final UsageMessageSpec help, final String call)
    {
        final List<String> lines = new ArrayList<>(List.of(help.footer()));
        if (!lines.contains("Examples:"))
        {
            lines.addAll(List.of("", "Examples:"));
        }
        lines.add("  ./gavel " + call);
        help.footer(lines.toArray(new String[0]));
    }
}
