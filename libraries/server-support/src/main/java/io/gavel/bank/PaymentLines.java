package io.gavel.bank;

import io.gavel.schema.PaymentStatus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What all rows of one payment say together. Their order in the file counts for nothing, as banks sort both ways. */
public final class PaymentLines
{
    private final Map<PaymentStatus, List<PaymentLine>> byStatus = new EnumMap<>(PaymentStatus.class);

    /** Takes at least one. */
    public PaymentLines(final List<PaymentLine> lines)
    {
        lines.forEach(line -> byStatus.computeIfAbsent(line.status(), status -> new ArrayList<>()).add(line));
        final List<PaymentLine> paid = byStatus.get(PaymentStatus.COMPLETED);
        final List<PaymentLine> failed = byStatus.remove(PaymentStatus.FAILED);
        // A try counts for nothing if it has come back or failed, and the withdrawal was paid after it.
        for (final PaymentLine line : null == failed ? List.<PaymentLine>of() : failed)
        {
            if (isReturn(line) && null != paid && paid.size() > 1)
            {
                paid.remove(paid.size() - 1);
            }
            else if (isReturn(line) || null == paid || !Dates.isBefore(line.dates(), paid.get(0).dates()))
            {
                byStatus.computeIfAbsent(line.status(), status -> new ArrayList<>()).add(line);
            }
        }
    }

    private static boolean isReturn(final PaymentLine line)
    {
        return PaymentStatus.FAILED == line.status() && line.meaning().sign() > 0;
    }

    /** The first row that has a status; null for none. */
    public PaymentLine first(final PaymentStatus status)
    {
        return byStatus.containsKey(status) ? byStatus.get(status).get(0) : null;
    }

    /** The row whose status has come furthest. */
    public PaymentLine furthest()
    {
        return first(Collections.max(byStatus.keySet()));
    }

    /** The rows that repeat a status. */
    public List<PaymentLine> doubles()
    {
        return byStatus.values().stream().flatMap(same -> same.stream().skip(1)).toList();
    }

    /** Says so where a withdrawal is both paid and not, and no row brings the money back. */
    public Optional<String> contradiction()
    {
        final PaymentLine paid = first(PaymentStatus.COMPLETED);
        final PaymentLine last = furthest();
        return null == paid || paid == last || isReturn(last) ? Optional.empty() :
            Optional.of("COMPLETED in line " + paid.number() + ", but " + last.status() + " in line " + last.number());
    }
}
