package io.gavel.engine.account;

import io.gavel.engine.SaltedHash;
import io.gavel.schema.AccountStatus;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;

import java.util.ArrayList;
import java.util.List;

/** The reports of identity checks that each account has had, so that a repeat does not undo a later decision. */
public final class IdentityChecks
{
    /** Reports that are kept of an account. One more replaces the oldest. */
    public static final int PER_ACCOUNT_MAX = 256;

    private final Int2ObjectHashMap<List<Report>> byAccount = new Int2ObjectHashMap<>();
    private final IntArrayList accountIds = new IntArrayList();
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

    /** The accounts that have reports, in the order of their first ones. */
    public int[] accountIds()
    {
        return accountIds.toIntArray();
    }

    /** Oldest first. */
    public List<Report> of(final int accountId)
    {
        return byAccount.getOrDefault(accountId, List.of());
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
        of(accountId).replaceAll((each) -> each.referenceHash == report.referenceHash ? each : each.outdated());
    }

    /** Staff or a debt has set an account's status. That outdates all its reports. */
    public void onDecision(final int accountId)
    {
        if (byAccount.containsKey(accountId))
        {
            of(accountId).replaceAll(Report::outdated);
        }
    }

    /** Keeps a report, also as a snapshot has it. */
    public void add(final int accountId, final Report report)
    {
        if (!byAccount.containsKey(accountId))
        {
            byAccount.put(accountId, new ArrayList<>(1));
            accountIds.addInt(accountId);
        }
        final List<Report> reports = of(accountId);
        if (PER_ACCOUNT_MAX == reports.size())
        {
            reports.remove(0);
            count--;
        }
        reports.add(report);
        count++;
    }

    /** Of all accounts. */
    public int count()
    {
        return count;
    }
}
