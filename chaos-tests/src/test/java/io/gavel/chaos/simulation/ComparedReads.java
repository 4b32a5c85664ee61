package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.Report;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.schema.SettleDebtDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Asset;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The questions that clients can ask, and their answers as text without what each shard counts for itself. */
final class ComparedReads
{
    private static final Set<String> NUMBERS_OF_A_SHARD = Set.of("eventSeq", "reportSeq", "clientSeq", "orderId",
        "matchId", "instrumentId", "successorId", "actionId", "paymentId", "changeId", "nextCursor",
        "connectionIds", "assetVersion");
    private static final Set<String> TIMES =
        Set.of("timeNs", "entryTimeNs", "createdNs", "changedNs", "registeredNs", "usableNs");
    // The result of these is such a number, a time, or one shard's part of a balance.
    private static final Set<AdminCommand> OF_A_SHARD = EnumSet.of(AdminCommand.ADD_INSTRUMENT,
        AdminCommand.SET_TICK_AND_LOT, AdminCommand.SPLIT_ASSET, AdminCommand.PAY_DIVIDEND, AdminCommand.CHANGE_SYMBOL,
        AdminCommand.BUST_TRADE, AdminCommand.CORRECT_TRADE, AdminCommand.REPORT_DEPOSIT,
        AdminCommand.REQUEST_WITHDRAWAL, AdminCommand.CANCEL_WITHDRAWAL, AdminCommand.DECIDE_WITHDRAWAL,
        AdminCommand.REPORT_WITHDRAWAL, AdminCommand.RESTATE_WITHDRAWAL, AdminCommand.ADD_DESTINATION,
        AdminCommand.PLACE_PAYMENT, AdminCommand.ADJUST_BALANCE, AdminCommand.TRANSFER);
    private static final Map<Class<?>, List<RecordComponent>> FIELDS = new ConcurrentHashMap<>();

    private ComparedReads()
    {
    }

    static List<Supplier<CompletableFuture<?>>> all(final ComparedVenue venue)
    {
        final GavelClient client = venue.operator();
        final GavelOperator admin = venue.admin();
        final List<Supplier<CompletableFuture<?>>> reads = new ArrayList<>(List.of(client::tradingStates,
            client::groups, client::assets, client::outsideIds, client::accounts, client::dayRoll, client::feeTiers,
            client::apiKeys, admin::participants, admin.ledger()::fees, admin.corporateActions()::newest,
            client.funding()::assets, () -> client.funding().changes(null, null, 0), () -> client.tradingHours(0),
            () -> client.listings().thenApply((all) -> all.stream().filter((each) -> !each.isDelisted()).toList())));
        IntStream.rangeClosed(1, venue.first().accounts().count()).forEach((id) -> reads.add(() -> client.account(id)));
        IntStream.range(1, ShardLoad.ACCOUNTS).forEach((id) -> reads.addAll(
            List.of(() -> venue.load.trader(id).openOrders(id), () -> client.limits(Scope.ACCOUNT, id))));
        IntStream.rangeClosed(1, ShardLoad.TRADERS).forEach((id) -> reads.addAll(List.of(
            () -> client.limits(Scope.PARTICIPANT, id), () -> client.funding().destinations(id),
            () -> admin.ledger().feesOf(id), () -> admin.ledger().feeStandingOf(id), venue.load.trader(2 * id)::self)));
        venue.reports.orders.stream().skip(Math.max(0, venue.reports.orders.size() - 2)).forEach((order) ->
            reads.addAll(List.of(() -> venue.load.trader(order.accountId()).order(order.orderId()),
            () -> venue.load.trader(order.accountId()).orderByClOrdId(order.clOrdId()))));

        return reads;
    }

    /** A field that an answer gets later is compared too, unless it is named above. */
    static String text(final Object answer)
    {
        if (answer instanceof AdminReport report && RejectReason.ALREADY_SO == report.rejectReason() &&
            SettleDebtDecoder.TEMPLATE_ID == report.commandTemplateId())
        {
            // One engine also has both ways to say that nothing is owed.
            return "OK 0";
        }
        if (answer instanceof Report report && report.isRejected())
        {
            return report.rejectReason().toString();
        }
        if (answer instanceof AdminReport report)
        {
            return OF_A_SHARD.contains(AdminCommand.of(report.commandTemplateId())) ? "OK" : "OK " + report.resultId();
        }
        if (answer instanceof CommandReport timer && SetDeadMansTimerDecoder.TEMPLATE_ID == timer.commandTemplateId())
        {
            return "OK " + Long.signum(timer.resultId());
        }
        if (answer instanceof String clOrdId && clOrdId.startsWith(ComparedReports.EXIT))
        {
            return ComparedReports.EXIT;
        }
        if (answer instanceof Collection<?> all)
        {
            return all.stream().map(ComparedReads::text).sorted().toList().toString();
        }
        if (answer instanceof Record && !(answer instanceof Asset))
        {
            return fields(answer);
        }

        return answer instanceof Optional<?> optional ? text(optional.orElse(null)) :
            answer instanceof QueryRejectedException rejected ? rejected.reason().toString() :
            answer instanceof byte[] bytes ? "#" + Arrays.hashCode(bytes) : String.valueOf(answer);
    }

    private static String fields(final Object answer)
    {
        final StringBuilder text = new StringBuilder(answer.getClass().getSimpleName()).append('(');
        try
        {
            for (final RecordComponent field : FIELDS.computeIfAbsent(answer.getClass(), ComparedReads::compared))
            {
                final Object value = field.getAccessor().invoke(answer);
                text.append(' ').append(field.getName()).append('=')
                    .append("phaseUntilNs".equals(field.getName()) ? !value.equals(0L) : text(value));
            }
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException(e);
        }

        return text.append(')').toString();
    }

    private static List<RecordComponent> compared(final Class<?> type)
    {
        return Stream.of(type.getRecordComponents())
            .filter((each) -> !NUMBERS_OF_A_SHARD.contains(each.getName()) && !TIMES.contains(each.getName())).toList();
    }
}
