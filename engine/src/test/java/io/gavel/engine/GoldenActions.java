package io.gavel.engine;

import io.gavel.schema.ActionLogReplyDecoder;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.CorporateActionPaidDecoder;
import io.gavel.schema.CorporateActionReplyDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OutsideIdSetDecoder;
import org.agrona.DirectBuffer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

import static io.gavel.engine.GoldenScript.number;

/**
 * The words of golden scripts for corporate actions: {@code split ASSET NEW:OLD [price=] [in=] [payer=]},
 * {@code dividend ASSET AMOUNT [in=] payer=} and {@code rename ASSET SYMBOL}.
 */
final class GoldenActions
{
    private GoldenActions()
    {
    }

    static int encode(
        final AdminEncoder to, final GoldenScript script, final String word, final List<String> plain,
        final Map<String, String> named, final long seq)
    {
        final int asset = script.asset(plain.get(0));
        final int cash = script.asset(named.getOrDefault("in", ""));
        final long payer = number(named, "payer", 0);
        final String[] ratio = plain.get(1).split(":");
        return switch (word)
        {
            case "split" -> to.split(seq, asset, Integer.parseInt(ratio[0]), Integer.parseInt(ratio[1]),
                new BigDecimal(named.getOrDefault("price", "0")), cash, payer);
            case "dividend" -> to.dividend(seq, asset, new BigDecimal(plain.get(1)), cash, payer);
            default -> to.rename(seq, asset, plain.get(1));
        };
    }

    /** An event or a reply as a line; their template ids differ. */
    static String text(final DirectBuffer buffer, final int offset, final MessageText names)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        switch (header.templateId())
        {
            case CorporateActionBeganDecoder.TEMPLATE_ID:
                final var began = new CorporateActionBeganDecoder().wrapAndApplyHeader(buffer, offset, header);
                return (began.eventSeq() + " CorporateActionBegan " + began.actionId() + " " + began.actionType() +
                    " " + began.symbol() + " " + began.newShares() + ":" + began.oldShares() + " " +
                    BigDecimal.valueOf(began.cashAmount(), began.cashDecimals()) + " " +
                    names.asset(began.cashAssetId()) + " " + began.newSymbol()).strip();

            case CorporateActionEndedDecoder.TEMPLATE_ID:
                final var ended = new CorporateActionEndedDecoder().wrapAndApplyHeader(buffer, offset, header);
                return ended.eventSeq() + " CorporateActionEnded " + ended.actionId();

            case CorporateActionPaidDecoder.TEMPLATE_ID:
                final var paid = new CorporateActionPaidDecoder().wrapAndApplyHeader(buffer, offset, header);
                return paid.eventSeq() + " CorporateActionPaid a" + paid.payerAccountId() + " " + paid.paidMinor();

            case AssetRenamedDecoder.TEMPLATE_ID:
                final var asset = new AssetRenamedDecoder().wrapAndApplyHeader(buffer, offset, header);
                names.rename(asset.assetId(), asset.symbol());
                return asset.eventSeq() + " AssetRenamed " + asset.assetId() + " " + asset.symbol();

            case InstrumentRenamedDecoder.TEMPLATE_ID:
                final var renamed = new InstrumentRenamedDecoder().wrapAndApplyHeader(buffer, offset, header);
                return renamed.eventSeq() + " InstrumentRenamed i" + renamed.instrumentId() + " " + renamed.symbol();

            case InstrumentAdjustedDecoder.TEMPLATE_ID:
                final var moved = new InstrumentAdjustedDecoder().wrapAndApplyHeader(buffer, offset, header);
                return moved.eventSeq() + " InstrumentAdjusted i" + moved.instrumentId() + " last=" +
                    moved.lastPriceTicks();

            case EntitlementDecoder.TEMPLATE_ID:
                final var got = new EntitlementDecoder().wrapAndApplyHeader(buffer, offset, header);
                return got.eventSeq() + " Entitlement a" + got.accountId() + " held=" + got.heldMinor() + " delta=" +
                    got.deltaMinor() + (0 == got.cashMinor() ? "" : " cash=" + got.cashMinor() + " balance=" +
                    got.cashBalanceMinor() + " from a" + got.payerAccountId() + " balance=" + got.payerBalanceMinor());

            case OutsideIdSetDecoder.TEMPLATE_ID:
                final var set = new OutsideIdSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                return set.eventSeq() + " OutsideIdSet " + set.assetId() + " " + set.outsideId();

            case ActionLogReplyDecoder.TEMPLATE_ID:
                return log(new ActionLogReplyDecoder().wrapAndApplyHeader(buffer, offset, header));

            default:
                final var reply = new CorporateActionReplyDecoder().wrapAndApplyHeader(buffer, offset, header);
                return "CorporateActionReply " + reply.actionId() + " underWay=" + reply.underWay() + " holders=" +
                    reply.holders() + " paid=" + reply.paidMinor();
        }
    }

    private static String log(final ActionLogReplyDecoder reply)
    {
        final StringBuilder text = new StringBuilder("ActionLogReply next=" + reply.nextActionId());
        reply.actions().forEach((row) -> text.append(" [" + (row.actionId() + " events=" + row.beginSeq() + ".." +
            row.endSeq() + " " + row.actionType() + " " + row.assetId() + " " + row.symbol() + " " + row.newShares() +
            ":" + row.oldShares() + " " + row.newSymbol()).strip() + "]"));
        return text.toString();
    }
}
