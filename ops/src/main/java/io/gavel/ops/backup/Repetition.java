package io.gavel.ops.backup;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.StaffLogon;
import io.gavel.ops.action.StaffChanges;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.lost.Restriction;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Words a lost {@link Restriction}, and imposes it again. */
final class Repetition
{
    private final GavelClient client;
    private final Map<Integer, String> names;
    private final List<Asset> assets;
    private final LostLimits limits;

    /** What came of one, and whether a restriction is still missing that this command should have imposed. */
    record Result(String text, boolean hasFailed)
    {
        static final Result REPEATED = new Result("repeated", false);
        static final Result NOT_NEEDED = new Result("not needed", false);
        static final Result LEFT_OUT = new Result("left out", false);
        static final Result BY_HAND = new Result("DO IT BY HAND: it would lock you or the venue's programs out", true);
        static final Result UNNAMED = new Result("DO IT BY HAND: see the audit trail, or ask who gave it", true);
    }

    /** A withdrawal destination. Its asset is null where the venue has lost that too. */
    private record Destination(int ownerId, Asset asset, String address, String tag)
    {
    }

    Repetition(final GavelClient client) throws InterruptedException
    {
        this.client = client;
        names = Participants.allNames(client);
        assets = VenueOptions.await(client.assets());
        // Asking fills what the client knows.
        client.instruments();
        limits = new LostLimits(client, names, assets);
    }

    String describe(final Restriction lost)
    {
        return switch (lost.kind())
        {
            case MARKET_HALT -> "halt the market";
            case HALT -> "halt " + (listing(lost) == null ? "#" + lost.target() : listing(lost).symbol());
            case MARKET_KILL -> "kill the market, which cancels all orders";
            case PARTICIPANT_KILL -> "kill participant " + name(lost);
            case ACCOUNT_KILL -> "kill account " + lost.target();
            case REVOKED_KEY -> "revoke the key " + lost.target();
            case FIX_SESSION -> "remove the FIX session " + lost.target() + ", which was changed or removed";
            case PASSWORD -> "end the old password of " + name(lost) + ", who then needs a new one";
            case FACTOR_RESET -> "reset the second factors of " + name(lost);
            case DISABLED -> "disable " + name(lost);
            case ROLE -> "give " + name(lost) + " the role " + role(lost);
            case STAFF_DEMAND -> "demand a second factor of all staff";
            case TWO_PERSON_CONTROL -> "turn two-person control on";
            case SUSPENDED -> "suspend account " + lost.target();
            case REMOVED_DESTINATION -> describe(destination(lost));
            case UNNAMED_HALT -> "halt something that stood still anyway at the time";
            case REVIEW -> throw new IllegalArgumentException("a review is no restriction");
            case LIMIT -> limits.describeLimit(lost);
            case WORTH_LIMIT -> limits.describeWorthLimit(lost);
            case BANDS -> limits.describeBands(lost);
            case FUNDING_TERMS -> limits.describeTerms(lost);
        };
    }

    private String describe(final Destination removed)
    {
        final String asset = removed.asset == null ? "" : removed.asset.symbol() + " ";

        return "remove the " + asset + "destination " + (removed.address + " " + removed.tag).strip() + " of " +
            Participants.shown(names, removed.ownerId);
    }

    Result repeat(final Restriction lost, final GavelOperator operator) throws InterruptedException
    {
        if (locksOut(lost))
        {
            return Result.BY_HAND;
        }
        try
        {
            return impose(lost, operator);
        }
        catch (final QueryRejectedException e)
        {
            return isGone(e.reason()) ? Result.NOT_NEEDED : new Result("FAILED: " + e.reason(), true);
        }
    }

    private Result impose(final Restriction lost, final GavelOperator operator) throws InterruptedException
    {
        return switch (lost.kind())
        {
            case MARKET_HALT -> resultOf(operator.day().haltMarket());
            case HALT ->
                listing(lost) == null ? Result.NOT_NEEDED : resultOf(operator.day().halt(listing(lost).symbol()));
            case MARKET_KILL -> resultOf(operator.risk().kill(Scope.MARKET, 0));
            case PARTICIPANT_KILL -> resultOf(operator.risk().kill(Scope.PARTICIPANT, lost.targetId()));
            case ACCOUNT_KILL -> resultOf(operator.risk().kill(Scope.ACCOUNT, lost.targetId()));
            case REVOKED_KEY -> resultOf(operator.revokeApiKey(lost.target()));
            // No event has a new definition. The session keeps its numbers, and staff can add it again.
            case FIX_SESSION -> resultOf(operator.removeFixSession(lost.target()));
            // No event has the new password, so the old one gives way to one that nobody knows.
            case PASSWORD -> resultOf(operator.setPassword(lost.targetId(), Secrets.random().toCharArray()));
            case FACTOR_RESET -> resetFactor(lost.targetId(), operator);
            case DISABLED -> resultOf(operator.disableParticipant(lost.targetId()));
            case ROLE -> resultOf(operator.setRole(lost.targetId(), role(lost), (int)lost.number(2)));
            case STAFF_DEMAND -> resultOf(operator.staff().demand(true));
            case TWO_PERSON_CONTROL -> resultOf(operator.proposals().setControl(true));
            case SUSPENDED -> resultOf(operator.risk().setAccountStatus(lost.targetId(), AccountStatus.SUSPENDED));
            case REMOVED_DESTINATION -> remove(destination(lost), operator);
            case UNNAMED_HALT -> Result.UNNAMED;
            case REVIEW -> Result.NOT_NEEDED;
            case LIMIT -> resultOf(limits.repeatLimit(lost, operator));
            case WORTH_LIMIT -> resultOf(limits.repeatWorthLimit(lost, operator));
            case BANDS -> resultOf(limits.repeatBands(lost, operator));
            case FUNDING_TERMS -> resultOf(limits.repeatTerms(lost, operator));
        };
    }

    private Result remove(final Destination removed, final GavelOperator operator) throws InterruptedException
    {
        return removed.asset == null ? Result.NOT_NEEDED : resultOf(client.funding().because(operator.why())
            .removeDestination(removed.ownerId, removed.asset.symbol(), removed.address, removed.tag));
    }

    private Destination destination(final Restriction lost)
    {
        final String[] parts = lost.target().split(" ");
        final int assetId = Integer.parseInt(parts[1]);
        final Asset asset = assets.stream().filter(each -> each.assetId() == assetId).findAny().orElse(null);

        return new Destination(Integer.parseInt(parts[0]), asset, parts[2], parts.length > 3 ? parts[3] : "");
    }

    private boolean locksOut(final Restriction lost)
    {
        return switch (lost.kind())
        {
            case PASSWORD -> lost.targetId() == Restriction.FIRST_OPERATOR_ID;
            case PARTICIPANT_KILL, FACTOR_RESET -> lost.targetId() == client.participantId();
            default -> false;
        };
    }

    private Result resetFactor(final int participantId, final GavelOperator operator) throws InterruptedException
    {
        final long factorId = StaffChanges.list(client).logons().stream()
            .filter(logon -> logon.participantId() == participantId).mapToLong(StaffLogon::factorId).findAny()
            .orElse(0);

        return factorId == 0 ? Result.NOT_NEEDED : resultOf(operator.staff().setFactor(participantId, factorId, 0));
    }

    // What the venue does not know was lost too, or is gone already.
    private static boolean isGone(final RejectReason reason)
    {
        return reason.name().startsWith("UNKNOWN_") || reason == RejectReason.INSTRUMENT_DELISTED ||
            reason == RejectReason.ACCOUNT_CLOSED;
    }

    private static Result resultOf(final Optional<CompletableFuture<AdminReport>> answer) throws InterruptedException
    {
        return answer.isEmpty() ? Result.NOT_NEEDED : resultOf(answer.get());
    }

    private static Result resultOf(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        final AdminReport report = VenueOptions.await(answer);
        final RejectReason reason = report.rejectReason();
        if (reason == RejectReason.ALREADY_SO || isGone(reason))
        {
            return Result.NOT_NEEDED;
        }
        if (report.proposalId() != 0)
        {
            return new Result("WAITS for another person: ./gavel proposal confirm " + report.proposalId(), true);
        }
        if (report.isRejected())
        {
            return new Result("FAILED: " + reason, true);
        }
        return report.hasMissedShards() ? new Result("FAILED: " + report.why(), true) : Result.REPEATED;
    }

    private Listing listing(final Restriction lost)
    {
        return client.knownInstrument(lost.targetId());
    }

    private String name(final Restriction lost)
    {
        return Participants.shown(names, lost.targetId());
    }

    private static Role role(final Restriction lost)
    {
        return Role.valueOf(lost.word(1));
    }
}
