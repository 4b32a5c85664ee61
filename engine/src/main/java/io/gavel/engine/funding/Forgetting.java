package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.account.Place;
import io.gavel.engine.table.Lists;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;

import java.math.BigDecimal;
import java.util.function.Function;

/** Forgets the oldest finished payments, and recalls one from the terms that a command repeats. */
public final class Forgetting
{
    /** The most finished payments that stay whole. */
    public static final int KEPT_MAX = 32_768;
    /** The most that one command forgets. */
    public static final int SLICE = 128;

    private static final int CAPACITY_BYTES_PER_KEPT = 16 * 1024;
    private static final int KEPT_PER_REPEATED = 8;

    private final Venue venue;
    private final Payments payments;

    public Forgetting(final Venue venue)
    {
        this.venue = venue;
        payments = venue.custody().payments();
    }

    /** Before each command on a payment. */
    public void step()
    {
        if (venue.behaviour().has(Feature.FORGOTTEN_PAYMENTS))
        {
            venue.custody().days().dropPast(venue.timeNs());
            forgetBeyond(keptMax());
        }
    }

    /** Whether there are finished payments that the next commands would forget, under rules that forget. */
    public boolean hasOlderPayments()
    {
        return null != payments.oldestBeyond(keptMax());
    }

    private int keptMax()
    {
        final long bytes = venue.capacity().bytes();

        return 0 == bytes ? KEPT_MAX : (int)Math.min(KEPT_MAX, bytes / CAPACITY_BYTES_PER_KEPT);
    }

    /** Forgets one slice, but leaves so many finished payments whole. */
    public void forgetBeyond(final int keptMax)
    {
        Payment oldest;
        for (int i = 0; i < SLICE && null != (oldest = payments.oldestBeyond(keptMax)); i++)
        {
            forget(oldest, Versions.placeOf(venue, oldest));
        }
    }

    /** Gives a payment another place, which is no change that a custodian is told of. */
    void place(final Payment payment, final Place place)
    {
        if (payment.isForgotten())
        {
            forget(payment, place);
        }
        else
        {
            payments.put(payment.at(place));
        }
    }

    private void forget(final Payment payment, final Place place)
    {
        final int assetId = payment.instruction().assetId();
        payments.forget(payment, new Place(earliestLike(assetId, place.afterSeq()),
            0 == place.reversedSeq() ? 0 : earliestLike(assetId, place.reversedSeq() - 1) + 1, place.basis()));
    }

    // A place is compared only with corporate actions and restores. So all between two of these share a profile.
    private long earliestLike(final int assetId, final long eventSeq)
    {
        final ActionLog log = venue.assets().actionLog();
        long earliest = 1;
        for (final int id : log.namesakesOf(assetId))
        {
            for (final SnapshotLoggedActionDecoder action : log.after(id, earliest))
            {
                earliest = action.beginSeq() <= eventSeq ? action.beginSeq() : earliest;
            }
        }
        for (final Epochs.Restore restore : venue.lineage().events().restores())
        {
            earliest = restore.afterSeq() < eventSeq ? Math.max(earliest, restore.afterSeq() + 1) : earliest;
        }

        return earliest;
    }

    /** A command has repeated a payment without news. */
    void onRepeat(final Payment known)
    {
        if (known.isForgotten() && known.hasTerms())
        {
            payments.repeated.subList(0, Math.max(0, payments.repeated.size() - keptMax() / KEPT_PER_REPEATED)).clear();
            payments.repeated.add(known);
        }
    }

    /** Gives a forgotten payment its terms, if the command has them. Any other, and null, stay as they are. */
    Payment recall(final Payment known, final ReportDepositDecoder command)
    {
        final long minor = amountMinor(known, command.accountId(), command.assetId(), command.amountMinor());

        return minor <= 0 ? known :
            payments.recall(known, terms(known, command.accountId(), minor, "", "", ""), command.reference(), true);
    }

    Payment recall(final Payment known, final RequestWithdrawalDecoder command, final boolean includesFee)
    {
        final long askedMinor = amountMinor(known, command.accountId(), command.assetId(), command.amountMinor());
        final long minor = askedMinor > 0 && includesFee ? askedMinor - known.instruction().feeMinor() : askedMinor;

        return minor <= 0 ? known : payments.recall(known,
            terms(known, command.accountId(), minor, command.clientId(), command.address(), command.tag()), "", true);
    }

    Payment recall(final Payment known, final RestateWithdrawalDecoder command)
    {
        final long minor = amountMinor(known, command.accountId(), command.assetId(), command.amountMinor());
        if (minor <= 0 || known.isDeposit())
        {
            return known;
        }
        final Function<String, Payment> withTag = (tag) -> payments.recall(known,
            terms(known, command.accountId(), minor, command.clientId(), command.address(), tag),
            command.reference(), !tag.isEmpty());
        final Payment told = withTag.apply(command.tag());
        if (!lacksTag(told))
        {
            return told;
        }
        // A list need not have the tag. The trader's destination has it, unless he has removed that since.
        final var fitting = Lists.all(venue.custody().destinations().of(told.instruction().participantId()),
            (each) -> each.assetId() == told.instruction().assetId() && each.address().equals(command.address()) &&
            payments.hasAllTerms(withTag.apply(each.tag())));

        return 1 == fitting.size() ? withTag.apply(fitting.get(0).tag()) : told;
    }

    /** Whether a forgotten withdrawal was recalled without the tag that it had. */
    boolean lacksTag(final Payment recalled)
    {
        return venue.behaviour().has(Feature.RECALLED_TAGS) && recalled.isForgotten() && recalled.hasTerms() &&
            !payments.hasAllTerms(recalled);
    }

    // In the payment's own asset, which may have had the named one's symbol. 0 where nothing can be recalled.
    private long amountMinor(final Payment known, final long accountId, final int assetId, final long minor)
    {
        if (null == known || known.hasTerms() || !venue.accounts().exists(accountId) || !venue.assets().exists(assetId))
        {
            return 0;
        }
        final int decimals = venue.assets().decimals(assetId) - venue.assets().decimals(known.instruction().assetId());

        // The caller compares the amounts exactly, so a lost digit does no harm.
        return BigDecimal.valueOf(minor, decimals).longValue();
    }

    private Payment.Instruction terms(final Payment trace, final long accountId, final long amountMinor,
        final String clientId, final String address, final String tag)
    {
        final Payment.Instruction kept = trace.instruction();

        return new Payment.Instruction(kept.kind(), venue.accounts().participantId((int)accountId), (int)accountId,
            kept.assetId(), amountMinor, kept.feeMinor(), clientId, address, tag);
    }
}
