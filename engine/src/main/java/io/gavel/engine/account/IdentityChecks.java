package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.PagedInts;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.SaltedHash;
import io.gavel.schema.AccountStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** The reports of identity checks that each account has had, so that a repeat does not undo a later decision. */
public final class IdentityChecks
{
    /** Reports that are kept of an account. One more replaces the oldest. */
    public static final int PER_ACCOUNT_MAX = 256;

    private final Ids ids;
    // The accounts have their rows in the order of their first reports, from 1.
    private final PagedInts rowOfAccount = new PagedInts();
    private final PagedRows<Link> rows = new PagedRows<>();
    private int count;

    /** @param isOutdated whether another check, staff or a debt has decided the account's status since. */
    public record Report(long referenceHash, AccountStatus status, boolean isOutdated)
    {
        /** A report that has just come. */
        public static Report of(final String reference, final AccountStatus status)
        {
            long hash = 0;
            for (int i = 0; i < reference.length(); i++)
            {
                hash = SaltedHash.mix(reference.charAt(i), hash);
            }
            return new Report(hash, status, false);
        }

        private Report outdated()
        {
            return new Report(referenceHash, status, true);
        }
    }

    /** A report as it is kept, with the account's next newer one. */
    private record Link(int accountId, long referenceHash, byte status, boolean isOutdated, Link newer)
    {
        Report report()
        {
            return new Report(referenceHash, AccountStatus.get((short)Byte.toUnsignedInt(status)), isOutdated);
        }
    }

    /** The reports of one moment, for a snapshot. */
    public interface Frozen
    {
        /** Tells each report with its account. */
        void forEach(ObjIntConsumer<Report> visitor);
    }

    IdentityChecks(final Ids accountIds)
    {
        ids = accountIds;
        rows.add(null);
    }

    public Frozen freeze()
    {
        final PagedRows<Link> frozen = rows.freeze();
        return (visitor) ->
        {
            for (int row = 0; row < frozen.size(); row++)
            {
                for (Link link = frozen.get(row); null != link; link = link.newer)
                {
                    visitor.accept(link.report(), link.accountId);
                }
            }
        };
    }

    /** A copy, oldest first. */
    public List<Report> of(final int accountId)
    {
        final List<Report> reports = new ArrayList<>();
        for (Link link = rows.get(rowOfAccount.get(ids.index(accountId))); null != link; link = link.newer)
        {
            reports.add(link.report());
        }
        return reports;
    }

    private void change(final int accountId, final Consumer<List<Report>> change)
    {
        final List<Report> reports = of(accountId);
        count -= reports.size();
        change.accept(reports);
        Link oldest = null;
        for (int i = reports.size() - 1; i >= Math.max(0, reports.size() - PER_ACCOUNT_MAX); i--)
        {
            final Report each = reports.get(i);
            oldest = new Link(accountId, each.referenceHash, (byte)each.status.value(), each.isOutdated, oldest);
            count++;
        }
        final int row = rowOfAccount.get(ids.index(accountId));
        if (0 != row)
        {
            rows.set(row, oldest);
        }
        else if (null != oldest)
        {
            rowOfAccount.set(ids.index(accountId), rows.add(oldest));
        }
    }

    /** Whether a report repeats one that is outdated. */
    public boolean isOutdated(final int accountId, final Report report)
    {
        return of(accountId).contains(report.outdated());
    }

    public boolean isKnown(final int accountId, final Report report)
    {
        return of(accountId).contains(report) || isOutdated(accountId, report);
    }

    /** A report counts. It outdates those of other checks. */
    public void onReport(final int accountId, final Report report)
    {
        if (!isKnown(accountId, report))
        {
            add(accountId, report);
        }
        change(accountId, (reports) ->
            reports.replaceAll((each) -> each.referenceHash == report.referenceHash ? each : each.outdated()));
    }

    /** Staff or a debt has set an account's status. That outdates all its reports. */
    public void onDecision(final int accountId)
    {
        change(accountId, (reports) -> reports.replaceAll(Report::outdated));
    }

    /** Drops the reports of an account that will take no more. */
    public void forget(final int accountId)
    {
        change(accountId, List::clear);
    }

    /** Keeps a report, also as a snapshot has it. */
    public void add(final int accountId, final Report report)
    {
        if (!ids.has(accountId))
        {
            throw new InvariantViolation("identity check: expected an account that is there, actual " + accountId);
        }
        change(accountId, (reports) -> reports.add(report));
    }

    /** Of all accounts. */
    public int count()
    {
        return count;
    }
}
