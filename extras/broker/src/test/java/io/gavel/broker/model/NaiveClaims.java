package io.gavel.broker.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static java.math.BigDecimal.ZERO;

/**
 * What each customer is owed, worked out from the whole history each time. It knows nothing of venues, of symbols, or
 * of when the broker heard what. A company's actions cut its history into eras, and each trade lies in one of them.
 */
final class NaiveClaims
{
    private final List<Change> changes = new ArrayList<>();
    private final Map<Long, Map<String, BigDecimal>> cash = new HashMap<>();

    /** A split or a dividend. The cash is for one share, or for a split's fraction of one. */
    record Action(int newShares, int oldShares, BigDecimal cash, String currency)
    {
        boolean isSplit()
        {
            return newShares != oldShares;
        }
    }

    /** A company, with its newest symbol. */
    static final class Company
    {
        final List<Action> actions = new ArrayList<>();
        String symbol;
        boolean isListed = true;

        long splitsBefore(final int era)
        {
            return actions.subList(0, era).stream().filter(Action::isSplit).count();
        }
    }

    private record Change(long customerId, Company company, int era, long shares)
    {
    }

    /** The era is the number of the company's actions that came before. */
    void addShares(final long customerId, final Company company, final int era, final long shares)
    {
        changes.add(new Change(customerId, company, era, shares));
    }

    void addCash(final long customerId, final String currency, final BigDecimal amount)
    {
        cash.computeIfAbsent(customerId, id -> new HashMap<>()).merge(currency, amount, BigDecimal::add);
    }

    /** By symbol, once every venue has made every action. */
    Map<String, BigDecimal> owedTo(final long customerId, final List<Company> companies)
    {
        final Map<String, BigDecimal> owed = new TreeMap<>(cash.get(customerId));
        for (final Company company : companies)
        {
            long shares = traded(customerId, company, 0);
            for (int era = 1; era <= company.actions.size(); era++)
            {
                final Action action = company.actions.get(era - 1);
                final long paidFor =
                    action.isSplit() ? Math.floorMod(shares * action.newShares, action.oldShares) : shares;
                owed.merge(action.currency, action.cash.multiply(BigDecimal.valueOf(paidFor))
                    .divide(BigDecimal.valueOf(action.oldShares), 2, RoundingMode.DOWN), BigDecimal::add);
                shares = Math.floorDiv(shares * action.newShares, action.oldShares) + traded(customerId, company, era);
            }
            owed.put(company.symbol, BigDecimal.valueOf(shares));
        }
        owed.values().removeIf(amount -> amount.compareTo(ZERO) == 0);
        return owed;
    }

    private long traded(final long customerId, final Company company, final int era)
    {
        return changes.stream()
            .filter(each -> each.customerId == customerId && each.company == company && each.era == era)
            .mapToLong(Change::shares).sum();
    }
}
