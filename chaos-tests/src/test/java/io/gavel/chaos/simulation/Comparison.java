package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelException;
import io.gavel.client.GavelOperator;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.MassCancel;
import io.gavel.client.OutOfReachException;
import io.gavel.client.Report;
import io.gavel.client.TradingStates;
import io.gavel.client.query.Futures;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;
import io.gavel.venue.Reach;
import org.agrona.concurrent.UnsafeBuffer;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/**
 * Tells one story to a venue of shards and to one engine, a call at a time. Each answer, report and read must be the
 * same. Only the shards meet moves, outages and restarts. They may refuse a call for those; the one engine then never
 * gets it, so the later reads show whether the refusal has changed anything.
 *
 * <p>Every difference that is allowed here must be in the table of {@code docs/shards/overview.md}.
 */
final class Comparison
{
    private static final Set<AdminCommand> GIVE_NAMES = EnumSet.of(
        AdminCommand.ADD_ASSET, AdminCommand.ADD_INSTRUMENT, AdminCommand.SET_TICK_AND_LOT, AdminCommand.CHANGE_SYMBOL);
    // They take an asset with funding terms to shard 0 and back.
    private static final Set<AdminCommand> MAY_MOVE =
        EnumSet.of(AdminCommand.SPLIT_ASSET, AdminCommand.PAY_DIVIDEND, AdminCommand.CHANGE_SYMBOL);
    private static final Set<AdminCommand> STOPS = EnumSet.of(AdminCommand.KILL, AdminCommand.RELEASE);
    private static final Set<AdminCommand> ROLL_TIERS = EnumSet.of(
        AdminCommand.SET_FEE_TIERS, AdminCommand.CLOSE_DAY, AdminCommand.SET_CALENDAR, AdminCommand.SET_PHASE);
    // These are answered as done only once they hold on each shard within reach.
    private static final Set<AdminCommand> NEED_NO_COURIER = EnumSet.of(AdminCommand.CLOSE_DAY, AdminCommand.SET_PHASE,
        AdminCommand.SET_CALENDAR, AdminCommand.DISABLE_PARTICIPANT, AdminCommand.DELIST_INSTRUMENT,
        AdminCommand.SET_TICK_AND_LOT, AdminCommand.SET_LIMIT, AdminCommand.SET_ACCOUNT_STATUS,
        AdminCommand.REPORT_IDENTITY_CHECK, AdminCommand.REVOKE_API_KEY, AdminCommand.SET_WORTH_LIMIT);
    private static final List<AdminCommand> WHILE_FILLING = List.of(AdminCommand.SET_LIMIT,
        AdminCommand.SET_ACCOUNT_STATUS, AdminCommand.REVOKE_API_KEY, AdminCommand.SET_TICK_AND_LOT,
        AdminCommand.CLOSE_DAY, AdminCommand.ONBOARD_TRADER);
    // Their refusal holds the trader back until they are repeated.
    private static final Set<AdminCommand> HOLD_BACK =
        EnumSet.of(AdminCommand.REPORT_DEPOSIT, AdminCommand.REPORT_WITHDRAWAL, AdminCommand.RESTATE_WITHDRAWAL);
    // Any halted instrument gives the second to an order for the opening.
    private static final Set<RejectReason> REASONS_OF_A_HALT =
        EnumSet.of(RejectReason.INSTRUMENT_HALTED, RejectReason.INVALID_FOR_PHASE);
    private static final Pattern SHORT_STOP =
        Pattern.compile("BUY (STOP|MARKET_IF_TOUCHED|ONE_CANCELS_OTHER) .*BALANCE_EXHAUSTED");
    private static final Pattern PART_OF_STOP = Pattern.compile(
        "^(?<owner>\\d+/\\d+/)\\S+ TRADE PARTIALLY_FILLED BUY (STOP|MARKET_IF_TOUCHED|ONE_CANCELS_OTHER) " +
        ".*(?<fill> last=\\S+ )");

    /** What has happened, for people. */
    final List<String> lines = new ArrayList<>();
    /** The commands and terms that were compared, as {@link ComparedSchema} names them. */
    final Set<String> sent = new HashSet<>();
    final Set<String> accepted = new HashSet<>();
    boolean hasEndedEarly;
    int refusedForShares;

    private final ComparedVenue shards;
    private final ComparedVenue single;
    private final ComparedOutages outages;
    private final ComparedWorth worth;
    // A shard that is away has missed a kill switch or a halt. Only other switches follow until it is back.
    private boolean isShardBehind;

    Comparison(final long seed, final int behaviour, final Trace trace)
    {
        shards = new ComparedVenue(seed, 0 == seed % 3 ? 3 : 2, behaviour, trace);
        single = new ComparedVenue(seed, 1, behaviour, Trace.off());
        outages = new ComparedOutages(shards);
        worth = new ComparedWorth(shards);
    }

    /** An allowed difference has left other balances, so nothing later can be compared. */
    private static final class Parting extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    /** @throws SimulationFailure at the first difference that is not allowed. */
    void run(final List<ComparedStep> steps)
    {
        try
        {
            tell(steps);
        }
        catch (final Parting allowed)
        {
            hasEndedEarly = true;
        }
    }

    private void tell(final List<ComparedStep> steps)
    {
        for (final ComparedStep step : steps)
        {
            if (outages.isShardBack() || isShardBehind && !STOPS.contains(step.kind()))
            {
                comeToRest();
            }
            take(step, new ComparedDice(step.seed(), shards));
            worth.checkSums(AdminCommand.CORRECT_TRADE == step.kind());
            if (!isShardBehind)
            {
                compareReports();
                compareWorth();
            }
        }
        comeToRest();
        readAll();
        shards.scene.shards.forEach(SimulatedShard::compare);
        require(1 == IntStream.range(0, shards.scene.shards.size())
            .mapToLong((id) -> shards.await(shards.admin().shards().copiedHash(id))).distinct().count(),
            "the shards' hashes differ");
    }

    private void take(final ComparedStep step, final ComparedDice dice)
    {
        if (step.kind() instanceof ComparedStep.Event event && ComparedStep.Event.READ_ONE != event)
        {
            note(event);
            happen(event, dice);
        }
        else if (AdminCommand.SET_LEASE == step.kind())
        {
            tryLease();
        }
        else if (AdminCommand.MOVE_ASSET == step.kind())
        {
            move(dice);
        }
        else if (AdminCommand.ADD_SHARD == step.kind() || AdminCommand.REMOVE_SHARD == step.kind())
        {
            addShard(AdminCommand.REMOVE_SHARD == step.kind(), dice);
        }
        else
        {
            call(step);
        }
    }

    private void happen(final ComparedStep.Event event, final ComparedDice dice)
    {
        switch (event)
        {
            case READ_ALL -> readAll();
            case HOUR_PASSES -> passHour(dice.oneIn(3));
            case SHARD_RESTARTS -> outages.restart(dice.any(shards.scene.shards));
            case FUNDS_SHIFT -> shiftFunds(dice);
            case SECOND_COURIER -> outages.startCourier(1);
            case COURIERS_PAUSE -> outages.pauseCouriers(dice.below(2_000) * VirtualTime.MILLISECOND);
            case COURIERS_DIE -> outages.killCouriers();
            case SHARD_LEAVES -> note(outages.takeShardAway(dice) + " is away");
            default -> comeToRest();
        }
    }

    private void call(final ComparedStep step)
    {
        final boolean wasMoving = isMoving();
        final Set<Integer> haltedIds = assetsOutOfReach();
        shards.lastCommand = null;
        final int instruments = shards.first().instruments().count();
        final Object actual = shards.await(answer(() -> step.call(shards)));
        if (MAY_MOVE.contains(step.kind()) && instruments != shards.first().instruments().count())
        {
            followMove(shards.first().instruments().at(instruments + 1).baseAssetId());
        }
        final String text = text(actual, haltedIds);
        final boolean isLate = outages.explains(actual) && actual instanceof OutOfReachException e && e.mayBeDone();
        final boolean lacksShares =
            outages.isAnyMissing() && MAY_MOVE.contains(step.kind()) && RejectReason.WRONG_SHARD.name().equals(text);
        if (!isLate && (outages.explains(actual) || lacksShares || wasMoving && isRefusedForMove(actual, haltedIds)) ||
            RejectReason.ASSET_IS_QUOTE.name().equals(text) && hasFormerQuoteAsset() ||
            RejectReason.WRONG_SHARD.name().equals(text) && AdminCommand.CHANGE_SYMBOL == step.kind() &&
            single.first().assets().actionLog().oldSymbolCount() > 0)
        {
            note(describe(step.kind(), shards, false) + " is refused: " + text);
            if (HOLD_BACK.contains(step.kind()))
            {
                comeToRest();
                call(step);
            }

            return;
        }
        if (worth.isRefusedForShare(actual))
        {
            note(describe(step.kind(), shards, false) + " is beyond a share: " + text);
            refusedForShares++;
            return;
        }
        single.lastCommand = null;
        final Object expected = single.await(answer(() -> step.call(single)));
        final boolean isAccepted =
            RejectReason.NONE == (expected instanceof Report report ? report.rejectReason() : expected);
        note(describe(step.kind(), single, isAccepted) + ": " + (isAccepted ? "OK" : ComparedReads.text(expected)));
        if (isLate)
        {
            note(text);
            comeToRest();
            List.of(shards, single).forEach(ComparedVenue::learnNames);

            return;
        }
        if (wasMoving && isRefusedOrderIn(haltedIds, actual) &&
            RejectReason.DUPLICATE_CL_ORD_ID.name().equals(ComparedReads.text(expected)))
        {
            // The new shard does not have the ids yet.
            return;
        }
        same(step.kind().name(), text(expected, haltedIds), text);
        for (final ComparedVenue venue : List.of(shards, single))
        {
            // A corporate action and a mass cancel end in slices.
            venue.scene.pass(5 * VirtualTime.MILLISECOND);
            if (isAccepted && GIVE_NAMES.contains(step.kind()))
            {
                venue.learnNames();
            }
        }
        final Reach reach = isAccepted && step.kind() instanceof AdminCommand command ?
            command.reach(new UnsafeBuffer(single.lastCommand), MessageHeaderDecoder.ENCODED_LENGTH) : Reach.LOCAL;
        isShardBehind |= Reach.URGENT == reach && outages.isShardAway();
        if (!isShardBehind && (hasDebts(shards) || hasDebts(single)))
        {
            awaitRepayments();
        }
        else if (Reach.COPIED == reach && mayLag(step.kind()))
        {
            comeToRest();
        }
    }

    // Such an asset may lie on any shard, and so takes no split or dividend.
    private boolean hasFormerQuoteAsset()
    {
        final var instruments = single.first().instruments();

        return IntStream.of(instruments.ids().all()).mapToObj(instruments::get).collect(Collectors.toMap(
            (each) -> each.quoteAssetId(), (each) -> each.trading().isDelisted, Boolean::logicalAnd))
            .containsValue(true);
    }

    // The money that comes first pays a debt, so it may be that of the trader's other account.
    private void awaitRepayments()
    {
        comeToRest();
        if (!balances(single, Account::accountId).equals(balances(shards, Account::accountId)))
        {
            same("what traders own", balances(single, Account::participantId),
                balances(shards, Account::participantId));
            throw new Parting();
        }
    }

    private static String balances(final ComparedVenue venue, final Function<Account, Number> owner)
    {
        final Map<String, BigDecimal> sums = new TreeMap<>();
        for (int id = 1; id <= venue.first().accounts().count(); id++)
        {
            final Account account = venue.await(venue.operator().account(id));
            account.balances().forEach((each) -> sums.merge(owner.apply(account) + each.asset().symbol(),
                each.balance().subtract(each.debt()), BigDecimal::add));
        }

        return sums.toString();
    }

    // Whether a change of reference data may take effect only when a courier has brought it, or the tiers' volumes.
    private boolean mayLag(final Enum<?> kind)
    {
        final boolean changesTiers = ROLL_TIERS.contains(kind) && !single.first().fees().tiers().rows().isEmpty();

        return changesTiers || (NEED_NO_COURIER.contains(kind) ? outages.isShardAway() : outages.isAnyMissing());
    }

    private static boolean isRefusedForMove(final Object answer, final Set<Integer> assetIds)
    {
        return answer instanceof Report report && RejectReason.ACTION_UNDER_WAY == report.rejectReason() ||
            isRefusedOrderIn(assetIds, answer) && REASONS_OF_A_HALT.contains(((Report)answer).rejectReason());
    }

    private static boolean isRefusedOrderIn(final Set<Integer> assetIds, final Object answer)
    {
        return answer instanceof ExecutionReport order && order.isRejected() && null != order.instrument() &&
            assetIds.contains(order.instrument().base().assetId());
    }

    // Those that move, or whose shard is away.
    private Set<Integer> assetsOutOfReach()
    {
        return IntStream.rangeClosed(1, shards.first().assets().count()).filter((id) ->
            outages.isAway(shards.first().shards().homeOf(id)) ||
            shards.scene.shards.stream().anyMatch((each) -> each.venue().shards().isMoving(id)))
            .boxed().collect(Collectors.toSet());
    }

    // The instruments of those assets read as halted, and without their groups.
    private static String text(final Object answer, final Set<Integer> assetIds)
    {
        if (answer instanceof List<?> all && !assetIds.isEmpty())
        {
            return ComparedReads.text(all.stream()
                .filter((each) -> !(each instanceof InstrumentGroup group && group.zone().isEmpty())).toList());
        }

        return ComparedReads.text(answer instanceof TradingStates all ?
            new TradingStates(all.isMarketHalted(), all.isMarketKilled(), all.instruments().stream()
            .filter((each) -> !assetIds.contains(each.instrument().base().assetId())).toList()) : answer);
    }

    private static boolean hasDebts(final ComparedVenue venue)
    {
        return IntStream.rangeClosed(1, ShardLoad.ACCOUNTS).anyMatch((id) ->
            venue.scene.shards.stream().anyMatch((each) -> each.venue().accounts().debtors().hasOwnerOf(id)));
    }

    // The SDK refuses some calls by itself, and that is an answer too.
    private static CompletableFuture<Object> answer(final Supplier<CompletableFuture<?>> call)
    {
        return Futures.attempt(() -> call.get().thenApply(Object.class::cast)).exceptionally((failure) ->
        {
            final Throwable cause = Futures.cause(failure);
            if (cause instanceof GavelException || cause instanceof IllegalArgumentException)
            {
                return cause;
            }
            throw new SimulationFailure(cause + " at " + cause.getStackTrace()[0], cause);
        });
    }

    private String describe(final Enum<?> kind, final ComparedVenue venue, final boolean isAccepted)
    {
        final Map<String, String> contents =
            null == venue.lastCommand ? Map.of("", kind.name()) : ComparedSchema.contents(venue.lastCommand);
        sent.addAll(contents.keySet());
        accepted.addAll(isAccepted ? contents.keySet() : Set.of());

        return String.join(" ", contents.values());
    }

    private boolean isMoving()
    {
        return shards.scene.shards.stream().anyMatch((each) -> 0 != each.venue().shards().moveId);
    }

    private void move(final ComparedDice dice)
    {
        if (isMoving() || outages.isAnyMissing())
        {
            comeToRest();
        }
        final int assetId = 1 + dice.below(shards.first().assets().count());
        final AdminReport report =
            shards.await(shards.admin().shards().move(dice.asset(assetId), dice.below(shards.scene.shards.size())));
        note(describe(AdminCommand.MOVE_ASSET, shards, !report.isRejected()) + ": " + report.rejectReason());
        if (report.isRejected())
        {
            same("a move", RejectReason.ALREADY_SO.name(), report.rejectReason().name());

            return;
        }
        followMove(assetId);
        if (dice.oneIn(2))
        {
            comeToRest();
        }
    }

    // All that one engine sees of a move is the cancel of the asset's orders. Its trades are final.
    private void followMove(final int assetId)
    {
        shards.learnNames();
        new ComparedDice(0, single).listings().stream().filter((each) -> each.base().assetId() == assetId)
            .map((each) -> MassCancel.all().symbol(each.symbol()))
            .forEach((each) -> single.await(single.admin().risk().cancelOrders(GavelOperator.NO_PARTICIPANT, each)));
        same("a move's reports", single.reports.news().toString().replace("MASS_CANCEL", "DELISTED"),
            shards.reports.news().toString());
        for (final ComparedVenue venue : List.of(shards, single))
        {
            venue.reports.trades.removeIf(
                (each) -> venue.operator().knownInstrument(each.instrumentId()).base().assetId() == assetId);
        }
    }

    private void addShard(final boolean isTakenBack, final ComparedDice dice)
    {
        if (shards.scene.shards.size() < ShardSimulation.SHARDS)
        {
            comeToRest();
            outages.killCouriers();
            shards.addShard();
            note(describe(AdminCommand.ADD_SHARD, shards, true));
            if (shards.first().behaviour().has(Feature.LIVE_FILLS))
            {
                IntStream.range(0, 3).forEach((i) -> call(new ComparedStep(dice.any(WHILE_FILLING), dice.below(999))));
            }
            if (isTakenBack && shards.first().shards().isAnyJoining())
            {
                shards.load.done(shards.admin().shards().cancelAdd());
                shards.scene.shards.remove(ShardSimulation.SHARDS - 1);
                note(describe(AdminCommand.REMOVE_SHARD, shards, true));
            }
            comeToRest();
        }
    }

    // One engine has no lease, and nobody may notice one that is renewed.
    private void tryLease()
    {
        comeToRest();
        shards.load.done(shards.admin().shards().setLease(Duration.ofHours(1)));
        note(describe(AdminCommand.SET_LEASE, shards, true));
        shards.load.done(shards.admin().liftLease());
        note(describe(AdminCommand.LIFT_LEASE, shards, true));
    }

    // Whatever comes of it, nobody may notice.
    private void shiftFunds(final ComparedDice dice)
    {
        final int accountId = dice.account();
        final int count = shards.scene.shards.size();
        final int sourceId = dice.below(count);
        note("account " + accountId + " sends from shard " + sourceId + ": " +
            shards.await(answer(() -> shards.load.trader(accountId).shards()
            .moveFunds(accountId, dice.cash(), dice.amount(1_500), sourceId, (sourceId + 1) % count))));
    }

    private void passHour(final boolean isTraderAway)
    {
        comeToRest();
        shards.passHour(isTraderAway);
        single.passHour(isTraderAway);
        comeToRest();
    }

    private void comeToRest()
    {
        if (outages.isAnyMissing() || isMoving())
        {
            note("the shards come to rest");
        }
        outages.end();
        isShardBehind = false;
        compareReports();
    }

    private void compareReports()
    {
        final List<String> expected = single.reports.news();
        final List<String> actual = shards.reports.news();
        if (actual.stream().anyMatch((each) -> !expected.contains(each) &&
            (SHORT_STOP.matcher(each).find() || isPaidByOwnSale(each, actual))))
        {
            throw new Parting();
        }
        if (actual.stream().anyMatch((each) -> !expected.contains(each) && worth.mayBeCancelledForShare(each)))
        {
            throw new Parting();
        }
        same("the reports", expected.toString(), actual.toString());
    }

    // A stop whose shard lacks cash takes a part of its own account's sell, and goes on with what that has brought in.
    private static boolean isPaidByOwnSale(final String report, final List<String> reports)
    {
        final Matcher stop = PART_OF_STOP.matcher(report);

        return stop.find() && reports.stream().anyMatch((each) -> each.startsWith(stop.group("owner")) &&
            each.contains(" TRADE PARTIALLY_FILLED SELL ") && each.contains(stop.group("fill")));
    }

    private boolean hasWorthLimits()
    {
        return IntStream.range(1, ShardLoad.ACCOUNTS).anyMatch((id) -> ComparedWorth.isLimited(single.first(), id));
    }

    private void compareWorth()
    {
        if (!outages.isAnyMissing() && hasWorthLimits())
        {
            same("the use of worth limits", ComparedWorth.use(single), ComparedWorth.use(shards));
        }
    }

    private void readAll()
    {
        final Set<Integer> haltedIds = assetsOutOfReach();
        final List<Object> actual = readAll(shards);
        final List<Object> expected = readAll(single);
        for (int i = 0; i < expected.size(); i++)
        {
            if (!outages.explains(actual.get(i)))
            {
                same("a read", text(expected.get(i), haltedIds), text(actual.get(i), haltedIds));
            }
        }
    }

    private static List<Object> readAll(final ComparedVenue venue)
    {
        return venue.await(Futures.all(ComparedReads.all(venue).stream().map(Comparison::answer).toList()));
    }

    private void note(final Object line)
    {
        lines.add(line.toString());
        shards.scene.trace.line(() -> "STEP " + line);
    }

    // The first line names the kind of the difference, and stays the same while a story is shortened.
    private static void same(final String what, final String expected, final String actual)
    {
        if (!expected.equals(actual))
        {
            final int at = expected.lastIndexOf(' ', Arrays.mismatch(expected.toCharArray(), actual.toCharArray()) - 1);
            throw new SimulationFailure(what + ": " + word(expected, at + 1) + " or " + word(actual, at + 1) +
                "\none engine: " + around(expected, at) + "\nthe shards: " + around(actual, at));
        }
    }

    private static String word(final String text, final int at)
    {
        return text.substring(at).split(" ", 2)[0].replaceAll("[^A-Za-z_=]", "");
    }

    private static String around(final String text, final int at)
    {
        return text.substring(Math.max(0, at - 120), Math.min(text.length(), at + 160));
    }
}
