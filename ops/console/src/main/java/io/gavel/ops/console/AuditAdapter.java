package io.gavel.ops.console;

import io.gavel.gateway.feed.EventSearch;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.lost.RestrictionAdapter;
import io.gavel.ops.recorded.MessageSchema;
import io.gavel.ops.recorded.PastEvents;
import io.gavel.ops.recorded.RecordedEvents;
import io.gavel.schema.AddShardDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.EmergencyLogonDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FundsReceivedDecoder;
import io.gavel.schema.FundsSentDecoder;
import io.gavel.schema.GrantPassDecoder;
import io.gavel.schema.LogonSetDecoder;
import io.gavel.schema.MoveAssetDecoder;
import io.gavel.schema.OrderOriginDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.PasswordSetDecoder;
import io.gavel.schema.ProposalEndedDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RoleSetDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.WorthLimitNearDecoder;
import org.agrona.DirectBuffer;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Copies the admin commands of all tools from one shard's events into the audit trail. It reads now and then in bulk,
 * which costs a node far less than one more live reader does.
 */
final class AuditAdapter
{
    private static final int COMMANDS_MAX = 10_000;
    private static final Pattern INNER_CAPITAL = Pattern.compile("\\B[A-Z]");
    private static final Set<Integer> ACCESS_EVENTS =
        Set.of(PasswordSetDecoder.TEMPLATE_ID, ParticipantDisabledDecoder.TEMPLATE_ID, RoleSetDecoder.TEMPLATE_ID);
    // What follows these is no effect of the command before them.
    private static final Set<Integer> OTHER_BUSINESS = Set.of(ExecutionReportDecoder.TEMPLATE_ID,
        CommandReportDecoder.TEMPLATE_ID, OrderTermsDecoder.TEMPLATE_ID, FundsSentDecoder.TEMPLATE_ID,
        FundsReceivedDecoder.TEMPLATE_ID, EventsMergedDecoder.TEMPLATE_ID, OrderOriginDecoder.TEMPLATE_ID);

    private final int shardId;
    private final MessageSchema events = MessageSchema.load("events.xml");
    private final MessageSchema admin = MessageSchema.load("admin.xml");
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Answered> commands = new ArrayList<>();
    private final RestrictionAdapter restrictions = new RestrictionAdapter();
    private final AuditNames names;
    private final Supplier<PastEvents> source;
    private final AuditTrail audit;
    private final ObjLongConsumer<String> onAccessChanged;
    // The command whose effects may still follow; else null.
    private Answered open;
    private long lastSeq;

    /** A report says who sent a command, and why. What it was about is in the event behind it. */
    private static final class Answered
    {
        // Null for the warning of a limit, which no command of staff causes.
        private ObjectNode report;
        private ObjectNode effect;
        private int effectTemplateId;
        private int effects;
        // The end of the proposal that it has confirmed or dropped; else null.
        private ObjectNode proposal;
    }

    /** The consumer gets the name of who was disabled or given another password or role, and when, in epoch ms. */
    AuditAdapter(
        final Supplier<PastEvents> source, final AuditTrail audit, final ObjLongConsumer<String> onAccessChanged)
    {
        this(0, source, audit, onAccessChanged);
    }

    AuditAdapter(final int shardId, final Supplier<PastEvents> source, final AuditTrail audit,
        final ObjLongConsumer<String> onAccessChanged)
    {
        this.shardId = shardId;
        this.onAccessChanged = onAccessChanged;
        this.source = source;
        this.audit = audit;
        names = new AuditNames(audit);
    }

    /** Any thread: gives whether the trail has reached the newest event in the time. */
    boolean catchUp(final Duration patience) throws InterruptedException
    {
        if (!lock.tryLock(patience.toMillis(), TimeUnit.MILLISECONDS))
        {
            return false;
        }
        try (PastEvents recorded = source.get())
        {
            final long endNs = System.nanoTime() + patience.toNanos();
            boolean isNewest;
            do
            {
                isNewest = readOn(recorded, Duration.ofNanos(endNs - System.nanoTime()));
            }
            while (!isNewest && endNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted());
            return isNewest;
        }
        finally
        {
            lock.unlock();
        }
    }

    /** Copies as many commands as one transaction takes. */
    private boolean readOn(final PastEvents recorded, final Duration patience)
    {
        try
        {
            lastSeq = audit.reached(shardId).eventSeq();
            final RecordedEvents.End end =
                recorded.read(audit.reached(shardId), 0, patience, this::onEvent, () -> commands.size() > COMMANDS_MAX);
            // The newest names are still in memory.
            final List<AuditTrail.Entry> entries = commands.stream().map(this::entry).toList();
            names.save();
            audit.addRestrictions(restrictions.take());
            commands.stream().filter(each -> ACCESS_EVENTS.contains(each.effectTemplateId)).forEach(each ->
                onAccessChanged.accept(names.participant(each.effect.path("participantId")),
                    TimeUnit.NANOSECONDS.toMillis(each.report.path("timeNs").asLong(0))));
            audit.add(shardId, entries, end.place());
            return end.isNewest();
        }
        finally
        {
            commands.clear();
            open = null;
        }
    }

    private void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (eventSeq > lastSeq + 1)
        {
            audit.add(shardId,
                List.of(new AuditTrail.Entry(EventSearch.timeNs(buffer, offset) - 1, "", from("events"), "Gap", "", "",
                Outcome.FAILED, "Events " + (lastSeq + 1) + " to " + (eventSeq - 1) +
                " were purged before the console read them.", eventSeq - 1)), audit.reached(shardId));
        }
        lastSeq = eventSeq;
        restrictions.onEvent(templateId, buffer, offset, length, eventSeq);
        if (templateId == EpochBeganDecoder.TEMPLATE_ID)
        {
            onRestore(events.read(buffer, offset, length));
        }
        if (AuditNames.NAMING_EVENTS.contains(templateId))
        {
            names.learn(templateId, events.read(buffer, offset, length));
        }
        if (templateId == LogonSetDecoder.TEMPLATE_ID)
        {
            onLogonSet(events.read(buffer, offset, length));
        }
        if (templateId == EmergencyLogonDecoder.TEMPLATE_ID)
        {
            onEmergency(events.read(buffer, offset, length));
        }
        else if (templateId == AdminReportDecoder.TEMPLATE_ID)
        {
            open = new Answered();
            open.report = events.read(buffer, offset, length);
            // The same command follows once its funds have come from another shard.
            if (!RejectReason.NEEDS_FUNDS.name().equals(open.report.path("rejectReason").asString("")) &&
                !isRenewal(open.report))
            {
                commands.add(open);
            }
        }
        else if (templateId == WorthLimitNearDecoder.TEMPLATE_ID)
        {
            final Answered warning = new Answered();
            warning.effect = events.read(buffer, offset, length);
            commands.add(warning);
        }
        else if (templateId == ProposalEndedDecoder.TEMPLATE_ID)
        {
            // Reports of orders may lie between a command and this.
            commands.stream().filter(each -> each.report != null).reduce((earlier, later) -> later)
                .ifPresent(last -> last.proposal = events.read(buffer, offset, length));
        }
        else if (open != null)
        {
            onEffect(templateId, buffer, offset, length);
        }
    }

    private static boolean isRenewal(final ObjectNode report)
    {
        return report.path("commandTemplateId").asInt(0) == GrantPassDecoder.TEMPLATE_ID &&
            RejectReason.NONE.name().equals(report.path("rejectReason").asString("")) &&
            report.path("resultId").asLong(0) == 0;
    }

    // One command may concern many people.
    private void onLogonSet(final ObjectNode set)
    {
        onAccessChanged.accept(
            names.participant(set.path("participantId")), TimeUnit.NANOSECONDS.toMillis(set.path("timeNs").asLong(0)));
    }

    private void onEmergency(final ObjectNode logon)
    {
        final long eventSeq = logon.path("eventSeq").asLong(0);
        audit.add(shardId, List.of(new AuditTrail.Entry(logon.path("timeNs").asLong(0),
            names.participant(logon.path("participantId")), from("events"), "Emergency logon", "", "", Outcome.DONE,
            "Event " + eventSeq, eventSeq)), audit.reached(shardId));
    }

    private void onRestore(final ObjectNode began)
    {
        final long eventSeq = began.path("eventSeq").asLong(0);
        final long timeNs = began.path("timeNs").asLong(0);
        audit.add(shardId, commands.stream().map(this::entry).toList(), audit.reached(shardId));
        final int lost = audit.lose(shardId, eventSeq - 1, timeNs);
        audit.add(shardId,
            List.of(new AuditTrail.Entry(timeNs, "", from("events"), "Restore", "epoch=" + began.path("epoch"), "",
            Outcome.DONE, "All behind event " + (eventSeq - 1) + " is lost, with " + lost + " of the actions here.",
            eventSeq)), audit.reached(shardId));
    }

    private void onEffect(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (OTHER_BUSINESS.contains(templateId) ||
            EventSearch.timeNs(buffer, offset) != open.report.path("timeNs").asLong(0))
        {
            open = null;
        }
        else if (open.effect == null)
        {
            open.effect = events.read(buffer, offset, length);
            open.effectTemplateId = templateId;
            open.effects = 1;
        }
        else if (templateId == open.effectTemplateId)
        {
            open.effects++;
        }
    }

    private AuditTrail.Entry entry(final Answered command)
    {
        final ObjectNode report = command.report;
        if (report == null)
        {
            return warning(command.effect);
        }
        final boolean isDone = outcome(report) == Outcome.DONE;
        final String action = endsPass(command) ? "End pass" : INNER_CAPITAL
            .matcher(Objects.toString(admin.name(report.path("commandTemplateId").asInt(0)), "Unknown"))
            .replaceAll(capital -> " " + capital.group().toLowerCase(Locale.ROOT));
        final String through = report.path("senderId").equals(report.path("participantId")) ? "" :
            names.participant(report.path("senderId")) + ", ";
        return new AuditTrail.Entry(report.path("timeNs").asLong(0), names.participant(report.path("participantId")),
            from(through + "connection " + report.path("connectionId")), action,
            isDone && command.effect != null ? detail(command) : "", report.path("why").asString(""),
            outcome(report), result(command), report.path("eventSeq").asLong(0));
    }

    private static Outcome outcome(final ObjectNode report)
    {
        final String reason = report.path("rejectReason").asString("");
        if (RejectReason.NOT_PERMITTED.name().equals(reason) && report.path("resultId").asLong(0) != 0)
        {
            return Outcome.PROPOSED;
        }
        return RejectReason.NONE.name().equals(reason) ? Outcome.DONE : Outcome.REFUSED;
    }

    private String result(final Answered command)
    {
        final ObjectNode report = command.report;
        final String ofProposal = command.proposal == null ? "" : ", for proposal " +
            command.proposal.path("proposalId") + " of " + names.participant(command.proposal.path("proposerId"));
        return switch (outcome(report))
        {
            case DONE -> "Event " + report.path("eventSeq") + ofProposal;
            case PROPOSED -> "Proposal " + report.path("resultId");
            default -> report.path("rejectReason").asString("");
        };
    }

    private static boolean endsPass(final Answered command)
    {
        return command.report.path("commandTemplateId").asInt(0) == GrantPassDecoder.TEMPLATE_ID &&
            command.effect != null && command.effect.path("expireTimeNs").asLong(0) == 0;
    }

    private AuditTrail.Entry warning(final ObjectNode near)
    {
        final ObjectNode shown = near.deepCopy().remove(List.of("participantId", "shardId", "decimals", "symbol"));
        if (near.get("shareMinor").equals(near.get("valueMinor")))
        {
            shown.remove("shareMinor");
        }
        return new AuditTrail.Entry(near.path("timeNs").asLong(0), "", from("events"), "Limit warning",
            names.detail(shown), "", Outcome.DONE, "80% or more is used.", near.path("eventSeq").asLong(0));
    }

    private String from(final String source)
    {
        return shardId == 0 ? source : source + " on shard " + shardId;
    }

    private String detail(final Answered command)
    {
        final int commandId = command.report.path("commandTemplateId").asInt(0);
        if (command.effectTemplateId == ShardsChangedDecoder.TEMPLATE_ID && commandId != MoveAssetDecoder.TEMPLATE_ID)
        {
            return commandId == AddShardDecoder.TEMPLATE_ID ? "shard=" + command.report.path("resultId") : "";
        }
        if (endsPass(command))
        {
            return "participant=" + names.participant(command.effect.path("participantId"));
        }
        return names.detail(command.effect) + (command.effects > 1 ? ", and " + (command.effects - 1) + " more" : "");
    }
}
