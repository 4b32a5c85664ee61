package io.gavel.trading.binance;

import io.gavel.client.FundedAsset;
import io.gavel.client.Payment;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentPage;
import io.gavel.client.Withdrawal;
import io.gavel.http.ApiException;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.trading.http.Errors;
import io.gavel.trading.keys.Key;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.service.Funding;
import io.gavel.trading.service.Lookups;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static io.gavel.trading.binance.Wire.millis;
import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** Binance's withdrawals, and its histories of deposits and withdrawals. An asset has one network, of its own name. */
final class Payments
{
    /** Pages of the history that one request reads: about 10,000 payments. */
    private static final int PAGES_MAX = 10_000 / Funding.PAGE_PAYMENTS;
    private static final int FIAT_ROWS_DEFAULT = 100;
    private static final int FIAT_ROWS_MAX = 500;
    private static final Set<String> REFUSALS_OF_RETRIES =
        Set.of("REQUEST_KEY_REUSED", "FUNDING_NOT_OFFERED", "UNKNOWN_ASSET");
    private static final Set<String> FIAT =
        Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode).collect(Collectors.toSet());
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Funding funding;
    private final Lookups lookups;

    Payments(final Funding funding, final Lookups lookups)
    {
        this.funding = funding;
        this.lookups = lookups;
    }

    /** Binance takes the fee out of the amount. */
    CompletableFuture<?> withdraw(final Key key, final Parameters request)
    {
        final String coin = request.text("coin");
        final String address = request.text("address");
        final String tag = request.has("addressTag") ? request.text("addressTag") : "";
        final BigDecimal amount = request.decimal("amount");
        final String clientId =
            request.has("withdrawOrderId") ? request.clientId("withdrawOrderId") : request.derivedId(key.keyId());
        request.option("network", coin);
        request.option("walletType", "0");
        // These are for Binance's address book, and for transfers between its users. The venue has neither.
        request.passOver("name");
        request.flag("transactionFeeFlag", false);
        request.requireAllRead();
        final Withdrawal gross = new Withdrawal(clientId, 0, coin, amount, address, tag);

        return funding.assets(key.participantId())
            .thenAccept(assets -> checkAboveFee(gross, assets))
            .thenCompose(_ -> funding.withdrawIncludingFee(key, gross, request.deadline))
            .exceptionallyCompose(failure -> key.mayWithdraw() && mayHideFirstTry(Errors.of(failure)) ?
                firstTry(key.participantId(), gross, failure) : failedFuture(failure))
            .handle((payment, failure) ->
            {
                if (null != failure)
                {
                    throw Refusal.ofWithdrawal(failure).exception();
                }

                return object("id", Long.toString(payment.paymentId()));
            });
    }

    private static void checkAboveFee(final Withdrawal gross, final List<FundedAsset> assets)
    {
        final BigDecimal fee = assets.stream().filter(each -> each.asset().symbol().equals(gross.asset()))
            .map(FundedAsset::terms).findAny()
            .orElseThrow(() -> VenueLink.rejected(RejectReason.FUNDING_NOT_OFFERED)).fee();
        if (gross.amount().compareTo(fee) <= 0)
        {
            throw Refusal.error(-4028, "The amount includes the fee, and must be above " + fee.toPlainString() + ".");
        }
    }

    // After a change of the fee or the symbol, a retry becomes another command than the first try, or none at all.
    private static boolean mayHideFirstTry(final ApiException error)
    {
        return 400 == error.httpStatus() || REFUSALS_OF_RETRIES.contains(error.code());
    }

    /** The withdrawal that the same request has made before. Where its client id is unused, the refusal stands. */
    private CompletableFuture<Payment> firstTry(final int ownerId, final Withdrawal gross, final Throwable refusal)
    {
        return new Search(ownerId, PaymentKind.WITHDRAWAL, null, 0, 1, each -> each.clientId().equals(gross.clientId()))
            .run().thenCompose(found -> found.isEmpty() ? failedFuture(refusal) : requireSame(found.get(0), gross));
    }

    private CompletableFuture<Payment> requireSame(final Payment first, final Withdrawal gross)
    {
        final boolean hasSameTerms = 0 == first.amount().add(first.fee()).compareTo(gross.amount()) &&
            first.address().equals(gross.address()) && first.tag().equals(gross.tag());

        return (hasSameTerms ? funding.hasHadSymbol(first, gross.asset()) : completedFuture(false)).thenApply(isSame ->
        {
            if (!isSame)
            {
                throw Refusal.error(
                    -4001, "Withdrawal " + first.paymentId() + " has this withdrawOrderId, with other terms.");
            }

            return first;
        });
    }

    CompletableFuture<?> deposits(final Key key, final Parameters request)
    {
        // The venue knows no deposit's source, so there is none to include.
        request.flag("includeSource", false);
        return history(key, request, PaymentKind.DEPOSIT, matching(request, "txId", Payment::reference))
            .thenApply(all -> all.stream().map(each -> with(common(each), "insertTime", millis(each.createdNs()),
            "completeTime", PaymentStatus.CREDITED == each.status() ? millis(each.changedNs()) : null)).toList());
    }

    CompletableFuture<?> withdrawals(final Key key, final Parameters request)
    {
        final List<String> ids = request.has("idList") ? List.of(request.text("idList").split(",")) : null;
        return history(key, request, PaymentKind.WITHDRAWAL, matching(request, "withdrawOrderId", Payment::clientId)
            .and(each -> null == ids || ids.contains(Long.toString(each.paymentId()))))
            .thenApply(all -> all.stream().map(each -> with(common(each), "transactionFee", each.fee(),
            "withdrawOrderId", each.clientId(), "applyTime", time(each.createdNs()),
            "completeTime", PaymentStatus.COMPLETED == each.status() ? time(each.changedNs()) : null)).toList());
    }

    /** ccxt asks here for a national currency. The answer has the assets whose symbol is a code of ISO 4217. */
    CompletableFuture<?> fiatOrders(final Key key, final Parameters request)
    {
        final PaymentKind kind =
            0 == request.number("transactionType", 0, 1) ? PaymentKind.DEPOSIT : PaymentKind.WITHDRAWAL;
        final long endMs = request.endTimeMs();
        final long beginMs = request.has("beginTime") ? request.number("beginTime", 0, endMs) : 0;
        final long rows = request.has("rows") ? request.number("rows", 1, FIAT_ROWS_MAX) : FIAT_ROWS_DEFAULT;
        final long skipped = rows * (request.has("page") ? request.number("page", 1, Integer.MAX_VALUE) - 1 : 0);
        // ccxt sends its own option along.
        request.flag("fiat", true);
        // Binance's total is that of all pages.
        return new Search(key.participantId(), kind, null, beginMs, Long.MAX_VALUE,
            each -> millis(each.createdNs()) <= endMs && FIAT.contains(each.asset().symbol())).run()
            .thenApply(all -> object("code", "000000", "message", "success", "total", all.size(), "success", true,
            "data", all.stream().skip(skipped).limit(rows).map(Payments::fiatOrder).toList()));
    }

    private CompletableFuture<List<Payment>> history(
        final Key key, final Parameters request, final PaymentKind kind, final Predicate<Payment> isNamed)
    {
        final long endMs = request.endTimeMs();
        final long offset = request.has("offset") ? request.number("offset", 0, Integer.MAX_VALUE) : 0;
        final int limit = request.limit(Parameters.LIMIT_MAX);
        return new Search(key.participantId(), kind, request.has("coin") ? request.text("coin") : null,
            request.startTimeMs(), offset + limit, isNamed.and(each -> millis(each.createdNs()) <= endMs)
            .and(matching(request, "status", each -> Integer.toString(status(each))))).run()
            .thenApply(all -> all.stream().skip(offset).limit(limit).toList());
    }

    private static Predicate<Payment> matching(
        final Parameters request, final String name, final Function<Payment, String> field)
    {
        final String wanted = request.has(name) ? request.text(name) : null;
        return each -> null == wanted || wanted.equals(field.apply(each));
    }

    /** Reads the main account's payments, newest first, until it has enough or they are older than the start. */
    private final class Search
    {
        private final int participantId;
        private final PaymentKind kind;
        private final String coin;
        private final long startMs;
        private final long enough;
        private final Predicate<Payment> isWanted;
        private final List<Payment> found = new ArrayList<>();
        private int pages;

        Search(final int participantId, final PaymentKind kind, final String coin, final long startMs,
            final long enough, final Predicate<Payment> isWanted)
        {
            this.participantId = participantId;
            this.kind = kind;
            this.coin = coin;
            this.startMs = startMs;
            this.enough = enough;
            this.isWanted = isWanted;
        }

        CompletableFuture<List<Payment>> run()
        {
            return lookups.mainAccountId(participantId).thenCompose(accountId -> from(0, accountId));
        }

        private CompletableFuture<List<Payment>> from(final long cursor, final long accountId)
        {
            if (++pages > PAGES_MAX)
            {
                throw Refusal.error(-1127, "The history is too long: give a later start, or page through /v1.");
            }
            return funding.listHistory(participantId, kind, coin, cursor).thenCompose(listing ->
            {
                final PaymentPage page = listing.page();
                final List<Payment> recent =
                    page.payments().stream().filter(each -> millis(each.createdNs()) >= startMs).toList();
                recent.stream().filter(each -> each.accountId() == accountId).filter(isWanted).forEach(found::add);
                return page.hasMore() && recent.size() == page.payments().size() && found.size() < enough ?
                    from(page.nextCursor(), accountId) : completedFuture(complete(listing));
            });
        }

        // Binance's lists have no field that could say what they lack.
        private List<Payment> complete(final PaymentListing listing)
        {
            final long gapMs = millis(listing.forgottenNs());
            if (!listing.isComplete() && startMs <= gapMs &&
                found.stream().filter(each -> millis(each.createdNs()) > gapMs).count() < enough)
            {
                throw Refusal.error(-1127, listing.gap() + " Give a start after " + gapMs + ".");
            }
            return found;
        }
    }

    private static Map<String, Object> common(final Payment payment)
    {
        return object("id", Long.toString(payment.paymentId()), "amount", payment.amount(),
            "coin", payment.asset().symbol(), "network", payment.asset().symbol(), "status", status(payment),
            "address", payment.address(), "addressTag", payment.tag(), "txId", payment.reference(),
            "transferType", 0, "walletType", 0);
    }

    private static Map<String, Object> fiatOrder(final Payment payment)
    {
        final String status = switch (payment.status())
        {
            case PENDING, AWAITING_APPROVAL, REQUESTED, TAKEN -> "Processing";
            case CREDITED, COMPLETED -> "Successful";
            case REVERSED, CANCELED -> "Refunded";
            case FAILED, DECLINED, NULL_VAL -> "Failed";
        };
        // Binance does not have the last three here. ccxt reads them all the same.
        return object("orderNo", Long.toString(payment.paymentId()), "fiatCurrency", payment.asset().symbol(),
            "indicatedAmount", payment.amount().add(payment.fee()), "amount", payment.amount(),
            "totalFee", payment.fee(), "method", "custodian", "status", status,
            "createTime", millis(payment.createdNs()), "updateTime", millis(payment.changedNs()),
            "address", payment.address(), "addressTag", payment.tag(), "txId", payment.reference());
    }

    /** Binance numbers the statuses of deposits and of withdrawals apart. */
    private static int status(final Payment payment)
    {
        return switch (payment.status())
        {
            case PENDING -> 0;
            case CREDITED, CANCELED -> 1;
            case REVERSED, AWAITING_APPROVAL -> 2;
            case DECLINED -> 3;
            case REQUESTED, TAKEN -> 4;
            case FAILED, NULL_VAL -> 5;
            case COMPLETED -> 6;
        };
    }

    private static String time(final long timeNs)
    {
        return TIME.format(Instant.EPOCH.plusNanos(timeNs));
    }
}
