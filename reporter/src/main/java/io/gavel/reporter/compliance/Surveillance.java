package io.gavel.reporter.compliance;

import io.gavel.events.TypedEvents;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.EpochBeganDecoder;

import java.util.List;

/**
 * Signs of abuse, and everybody's ratios of orders to trades. Each day is examined by itself, so a range has the rows
 * of its days' files. Where a day has more open orders than fit into memory, a row says so, and the report goes on.
 */
public final class Surveillance implements Report
{
    private static final int CONDUCTS_MAX = 100_000;
    private static final int ORDERS_MAX = 500_000;
    private static final String ALARM = "ALARM";
    private static final String INFO = "info";

    private final int conductsMax;
    private final int ordersMax;
    private Selection selection;
    private Rows rows;
    private Thresholds thresholds;
    private Day day;
    private Watch watch;
    private long alarms;

    /** Holds 500,000 open orders, and 100,000 pairs of participant and instrument. Further pairs wait on the disk. */
    public Surveillance()
    {
        this(CONDUCTS_MAX, ORDERS_MAX);
    }

    Surveillance(final int conductsMax, final int ordersMax)
    {
        this.conductsMax = conductsMax;
        this.ordersMax = ordersMax;
    }

    @Override
    public List<String> columns()
    {
        return List.of("day", "level", "finding", "participant", "symbol", "time", ">count", ">count_ratio",
            ">volume_ratio", "why", "order_ids");
    }

    @Override
    public void write(final Selection selected, final Rows sink)
    {
        selection = selected;
        rows = sink;
        thresholds = Thresholds.of(selection.query());
        watch = new Watch(selection, thresholds, conductsMax, ordersMax);
        try
        {
            writeDays();
        }
        finally
        {
            watch.clear();
        }
    }

    private void writeDays()
    {
        final TypedEvents events = watch.events().on(new EpochBeganDecoder(), this::onRestore);
        for (int dayId = selection.range().firstDayId(); dayId < selection.range().endDayId(); dayId++)
        {
            day = selection.day(dayId);
            final boolean needsMarket = selection.query().text("participant").isEmpty() ||
                new Screening(selection, thresholds).needsMarket(dayId);
            watch.seesMarket(needsMarket);
            if (needsMarket)
            {
                selection.events(dayId, events);
            }
            else
            {
                selection.events(dayId, events, () -> false);
            }
            if (day.isOver())
            {
                watch.onDayOver(dayId);
            }
            writeFindings();
        }
        rows.note(1 == alarms ? "1 alarm." : alarms + " alarms.");
    }

    // What was done before stays done, but its orders are gone, and lost ids may get new owners.
    private void onRestore(final EpochBeganDecoder event)
    {
        writeFindings();
        rows.add(day.name(), INFO, "RESTORE", null, null, Selection.time(event.timeNs()), null, null, null,
            "Events from " + event.eventSeq() + " on were lost. Earlier rows may count them, and later rows " +
            "begin anew.", null);
    }

    private void writeFindings()
    {
        final long unexamined = watch.unexamined();
        writeIncomplete(unexamined);
        writeFindings(true);
        // The pairs on the disk have been examined only now.
        writeIncomplete(watch.unexamined() - unexamined);
        writeFindings(false);
        watch.clear();
    }

    private void writeIncomplete(final long events)
    {
        if (events > 0)
        {
            alarms++;
            rows.add(day.name(), ALARM, "INCOMPLETE", null, null, null, events, null, null,
                "So many events were not fully examined: there is room for " + ordersMax + " open orders. " +
                "Ask for one symbol or participant.", null);
        }
    }

    private void writeFindings(final boolean isAlarm)
    {
        watch.conducts(conduct -> conduct.findings.keySet().stream()
            .filter(type -> conduct.isAlarm(type, thresholds) == isAlarm)
            .forEach(type -> write(conduct, type, isAlarm)));
    }

    private void write(final Conduct conduct, final Finding.Type type, final boolean isAlarm)
    {
        final Finding finding = conduct.findings.get(type);
        final boolean isRatio = Finding.Type.ORDER_TO_TRADE == type;
        alarms += isAlarm ? 1 : 0;
        rows.add(day.name(), isAlarm ? ALARM : INFO, type, conduct.participant, conduct.listing.symbol(),
            Selection.time(finding.timeNs), finding.cases,
            isRatio ? conduct.countRatio() : null, isRatio ? conduct.volumeRatio() : null,
            isRatio ? conduct.whyOfRatios(thresholds) : finding.why, isRatio && !isAlarm ? null : finding.orderIds());
    }
}
