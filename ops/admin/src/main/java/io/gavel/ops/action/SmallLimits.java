package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.RiskLimit;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;

import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Warns of limits that are too small to give each shard a share. */
public record SmallLimits(int shardCount)
{
    /** Names each such limit of the venue on standard error. */
    public void tell(final GavelClient client, final Output output) throws InterruptedException
    {
        final GavelClient first = client.isSharded() ? client.shard(0) : client;
        final Map<Integer, String> names = Participants.names(first);
        Stream.concat(
            Pages.all(first.directory()::participantsWithLimits)
            .map(each -> first.limits(Scope.PARTICIPANT, each.participantId())),
            Pages.all(first.directory()::accountsWithLimits).map(each -> first.limits(Scope.ACCOUNT, each.accountId())))
            .flatMap(limits -> VenueOptions.join(limits).stream())
            .forEach(limit -> warning(limit, names).ifPresent(output::progress));
    }

    Optional<String> warning(final RiskLimit limit, final Map<Integer, String> names)
    {
        final String owner = limit.scope() == Scope.ACCOUNT ? "account " + limit.ownerId() :
            "participant " + Participants.shown(names, (int)limit.ownerId());
        if (limit.type() == LimitType.ORDER_RATE && limit.value() > 0 && limit.burst() < shardCount)
        {
            return Optional.of("warning: " + owner + " can place orders on a shard only in its " +
                "turn: raise the burst of its ORDER_RATE from " + limit.burst() + " to at least " + shardCount);
        }
        if (limit.type() != LimitType.MAX_OPEN_ORDERS || limit.value() <= 0 || limit.value() >= shardCount)
        {
            return Optional.empty();
        }
        return Optional.of("warning: " + owner + " can place no order on " +
            ShardCalls.named(IntStream.range((int)limit.value(), shardCount).boxed().toList()) +
            ": raise its MAX_OPEN_ORDERS from " + limit.value() + " to at least " + shardCount);
    }
}
