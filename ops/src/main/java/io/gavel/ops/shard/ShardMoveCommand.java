package io.gavel.ops.shard;

import io.gavel.client.GavelClient;
import io.gavel.client.ShardStatus;
import io.gavel.client.TradingState;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.TradingPhase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives an asset another home. The venue records each step, so the command goes on where an earlier one stopped. */
@Command(name = "move", description = "Move an asset and its instruments to a shard, between trading days.",
    footer = {"",
        "The instruments' open orders are cancelled, and their earlier trades can no longer be reversed by ./gavel",
        "bust. Their symbols, last prices, price collars and limits are kept. If the move fails, give the command",
        "again."})
final class ShardMoveCommand extends VenueCommand
    {
    private static final int NAMES_MAX = 1_000;
    private static final Set<TradingPhase> DAY_OVER = EnumSet.of(TradingPhase.CLOSED, TradingPhase.POST_CLOSE);

    @Parameters(index = "0", paramLabel = "ASSET", description = "The base asset's symbol, such as AAPL or BTC.")
    private String symbol;

    @Parameters(index = "1", paramLabel = "SHARD", description = "The id of its new shard.")
    private int shardId;

    @Option(names = "--now", description = "Move it although its instruments are neither closed nor halted.")
    private boolean isNow;

    @Option(names = "--dry-run", description = "Check, and name who is affected, but move nothing.")
    private boolean isDryRun;

    @Mixin
    private Timeout timeout;

    @Mixin
    private Reason.Optional reason;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            ShardCommand.check(client, shardId, "SHARD", output);
            ShardCalls.requireAll(client);
            final int assetId = ShardCommand.asset(client, symbol).assetId();
            final int sourceId = client.shards().placement().home(assetId).shardId();
            final ObjectNode document =
                Output.object().put("asset", symbol).put("shardId", shardId).put("dryRun", isDryRun);
            if (sourceId != shardId)
            {
                check(client, assetId);
                nameTradersLeftBehind(client, document);
            }
            if (isDryRun)
            {
                output.print(
                    document, symbol + (sourceId == shardId ? " has its home on shard " + shardId + " already" :
                    " would move from shard " + sourceId + " to shard " + shardId));
                return 0;
            }
            if (sourceId != shardId)
            {
                reason.announce(
                    output, venue, "Move " + symbol + " to shard " + shardId + ", and cancel its open orders.");
                AdminReports.accepted(reason.of(client.operator()).shards().move(symbol, shardId));
            }
            final ShardStatus.Move move = VenueOptions.await(client.shards().status(0)).move();
            final boolean isMoving = sourceId != shardId || move != null && move.assetId() == assetId;
            ShardCalls.carry(client, output, timeout.duration);
            output.print(document, symbol + " is on shard " + shardId +
                (isMoving ? ", and the move has cancelled its open orders" : ""));
            return 0;
        }
    }

    private void nameTradersLeftBehind(final GavelClient client, final ObjectNode document) throws InterruptedException
    {
        final List<Integer> ids =
            shardId == 0 ? List.of() : VenueOptions.await(client.shards().tradersOfFirstShard(NAMES_MAX));
        final Map<Integer, String> known = ids.isEmpty() ? Map.of() : Participants.names(client);
        final List<String> names = ids.stream().map((id) -> Participants.shown(known, id)).toList();
        names.forEach(document.putArray("tradersOfFirstShard")::add);
        if (!names.isEmpty())
        {
            output.progress("these traders use a client that sees only shard 0, and can't trade " + symbol + " by it " +
                "afterwards: " + String.join(", ", names) + (names.size() == NAMES_MAX ? ", and maybe more" : ""));
        }
    }

    private void check(final GavelClient client, final int assetId)
        throws InterruptedException
    {
        final List<ShardStatus> all = ShardCalls.statuses(client).stream().flatMap(Optional::stream).toList();
        if (all.stream().anyMatch(ShardStatus::isRestored))
        {
            throw new CommandFailure("a shard was restored: give ./gavel shard reconcile first");
        }
        final ShardStatus.Move other = VenueOptions.await(client.shards().status(0)).move();
        if (other != null)
        {
            throw new CommandFailure("another move has not ended: repeat ./gavel shard move " +
                ShardCommand.assets(client).get(other.assetId()).symbol() + " " + other.targetId());
        }
        final List<TradingState> states = VenueOptions.await(client.tradingStates()).instruments().stream()
            .filter((each) -> each.instrument().base().assetId() == assetId).toList();
        final Optional<TradingState> trading = states.stream()
            .filter((each) -> !DAY_OVER.contains(each.phase()) && each.phase() != TradingPhase.HALTED).findFirst();
        if (trading.isPresent() && !isNow)
        {
            final String obstacle = trading.get().instrument().symbol() + " is in the phase " + trading.get().phase() +
                ", and a move cancels its orders: wait for the close, halt it, or give --now";
            if (!isDryRun)
            {
                throw new CommandFailure(obstacle);
            }
            output.progress(obstacle);
        }
    }
}
