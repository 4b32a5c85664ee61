package io.gavel.ops.console;

import io.gavel.client.GavelException;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.console.Cell.Tone;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Every action of an operator, newest first. */
final class AuditView implements View
{
    private static final int ROWS = 100;

    private final AuditTrail audit;
    private final AuditAdapters adapters;
    private volatile boolean hasAskedVenue;

    AuditView(final AuditTrail audit, final AuditAdapters adapters)
    {
        this.audit = audit;
        this.adapters = adapters;
    }

    @Override
    public String title()
    {
        return "Audit";
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final String text = call.has("text") ? call.text("text") : "";
        final long skipped = call.has("skip") ? call.number("skip", 0, Integer.MAX_VALUE) : 0;
        final Page page = new Page(title(), 30);
        final AuditNames names = new AuditNames(audit);
        if (!hasAskedVenue && call.person().isConnected())
        {
            learn(names, call, page);
        }
        final List<String> behind = adapters.catchUp(Duration.ofSeconds(5));
        if (!behind.isEmpty())
        {
            page.banner(Tone.WARN, "What other tools did lately may be missing.", behind);
        }
        final Page.Panel panel = page.panel("Actions")
            .search(Field.text("text", "Text", "a name, a symbol, a reason, refused"))
            .columns("Time (UTC)", "Who", "From", "Action", "On", "Why", "Outcome", "Result");
        final List<AuditTrail.Entry> entries = audit.find(text, skipped, ROWS + 1);
        entries.stream().limit(ROWS).forEach(entry -> panel.row(Instant.EPOCH.plusNanos(entry.timeNs()), entry.who(),
            entry.source(), entry.action(), entry.detail(), entry.why(),
            badge(entry.outcome()), entry.result()));
        if (entries.size() > ROWS)
        {
            panel.buttons(Cell.link("Older", "audit", "text", text, "skip", skipped + ROWS));
        }
        return page;
    }

    // The trail has to open in an outage too.
    private void learn(final AuditNames names, final Call call, final Page page)
    {
        try
        {
            final boolean hasAll = names.learn(call.client());
            names.save();
            hasAskedVenue = hasAll;
        }
        catch (final ApiException | CompletionException | GavelException e)
        {
            page.banner(Tone.WARN, "Some names and units may be missing.", List.of(Errors.describe(e)));
        }
    }

    private static Cell badge(final AuditTrail.Outcome outcome)
    {
        return Cell.badge(outcome, switch (outcome)
        {
            case DONE -> Tone.GOOD;
            case BEGUN, PROPOSED -> Tone.WARN;
            case REFUSED, FAILED -> Tone.BAD;
        });
    }
}
