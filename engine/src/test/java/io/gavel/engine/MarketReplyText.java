package io.gavel.engine;

import io.gavel.schema.ActionLogReplyDecoder;
import io.gavel.schema.ApiKeyReplyDecoder;
import io.gavel.schema.AssetReplyDecoder;
import io.gavel.schema.CorporateActionReplyDecoder;
import io.gavel.schema.DayRollReplyDecoder;
import io.gavel.schema.FeeTableReplyDecoder;
import io.gavel.schema.GroupReplyDecoder;
import io.gavel.schema.LimitReplyDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SelfReplyDecoder;
import io.gavel.schema.TradingStateReplyDecoder;
import org.agrona.DirectBuffer;

/** Writes the replies about members, trading, limits and groups as lines that people can read and compare. */
final class MarketReplyText
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    String reply(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        final StringBuilder text = new StringBuilder();
        switch (header.templateId())
        {
            case AssetReplyDecoder.TEMPLATE_ID ->
            {
                final AssetReplyDecoder assets = new AssetReplyDecoder();
                assets.wrapAndApplyHeader(buffer, offset, header);
                text.append("AssetReply next=").append(assets.nextAssetId());
                assets.assets().forEach((row) -> text.append(" [").append(row.assetId()).append(' ')
                    .append(row.symbol()).append(" decimals=").append(row.decimals())
                    .append((" " + row.outsideId()).stripTrailing()).append(']'));
            }
            case DayRollReplyDecoder.TEMPLATE_ID, FeeTableReplyDecoder.TEMPLATE_ID ->
                text.append(GoldenListings.text(buffer, offset));
            case CorporateActionReplyDecoder.TEMPLATE_ID, ActionLogReplyDecoder.TEMPLATE_ID ->
                text.append(GoldenActions.text(buffer, offset, null));
            case SelfReplyDecoder.TEMPLATE_ID ->
            {
                final SelfReplyDecoder self = new SelfReplyDecoder();
                self.wrapAndApplyHeader(buffer, offset, header);
                text.append("SelfReply P").append(self.participantId()).append(' ').append(self.role()).append(' ')
                    .append(self.name()).append(" of ").append(self.ofParticipantId())
                    .append(" event=").append(self.eventSeq()).append(0 == self.killed() ? "" : " KILLED");
            }
            case TradingStateReplyDecoder.TEMPLATE_ID ->
            {
                final TradingStateReplyDecoder state = new TradingStateReplyDecoder();
                state.wrapAndApplyHeader(buffer, offset, header);
                text.append("TradingStateReply next=").append(state.nextInstrumentId())
                    .append(0 == state.marketHalted() ? "" : " HALTED")
                    .append(0 == state.marketKilled() ? "" : " KILLED");
                state.instruments().forEach((row) -> text.append(" [i").append(row.instrumentId()).append(' ')
                    .append(row.phase()).append(" group=").append(row.groupId()).append(" last=")
                    .append(row.lastPriceTicks()).append(" ref=").append(row.referencePriceTicks())
                    .append(0 == row.halted() ? "" : " halted").append(']'));
            }
            case ApiKeyReplyDecoder.TEMPLATE_ID ->
            {
                final ApiKeyReplyDecoder keys = new ApiKeyReplyDecoder();
                keys.wrapAndApplyHeader(buffer, offset, header);
                text.append("ApiKeyReply next=").append(keys.nextKeyId());
                keys.keys().forEach((row) -> text.append(" [").append(row.keyId()).append(" P")
                    .append(row.participantId()).append(' ').append(row.kind()).append(' ').append(row.rights())
                    .append(" until ").append(row.expireTimeNs()).append(" from ").append(row.addresses())
                    .append(']'));
            }
            case LimitReplyDecoder.TEMPLATE_ID ->
            {
                final LimitReplyDecoder limits = new LimitReplyDecoder();
                limits.wrapAndApplyHeader(buffer, offset, header);
                text.append("LimitReply next=").append(limits.nextRow());
                limits.limits().forEach((row) -> text.append(" [").append(row.limitType()).append(" i")
                    .append(row.instrumentId()).append(' ').append(row.value())
                    .append(row.assetId() > 0 ? " asset=" + row.assetId() : "").append(']'));
            }
            case GroupReplyDecoder.TEMPLATE_ID ->
            {
                final GroupReplyDecoder groups = new GroupReplyDecoder();
                groups.wrapAndApplyHeader(buffer, offset, header);
                text.append("GroupReply next=").append(groups.nextGroupId());
                groups.groups().forEach((row) -> text.append(" [").append(row.groupId()).append(' ')
                    .append(row.phase()).append(" date=").append(row.tradingDate()).append(" next=")
                    .append(row.nextPhase()).append(" at ").append(row.nextPhaseNs()).append(' ')
                    .append(row.zone()).append(']'));
            }
            default -> text.append(SchemaMessage.of(buffer, offset).text(buffer, offset));
        }
        return text.toString();
    }
}
