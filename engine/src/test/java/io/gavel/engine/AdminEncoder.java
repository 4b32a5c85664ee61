package io.gavel.engine;

import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ActivateBehaviourEncoder;
import io.gavel.schema.AddApiKeyEncoder;
import io.gavel.schema.BustTradeEncoder;
import io.gavel.schema.CancelOrdersEncoder;
import io.gavel.schema.ChangeSymbolEncoder;
import io.gavel.schema.CorrectTradeEncoder;
import io.gavel.schema.DayKind;
import io.gavel.schema.DisableParticipantEncoder;
import io.gavel.schema.EnableParticipantEncoder;
import io.gavel.schema.HaltEncoder;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.KillEncoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.PayDividendEncoder;
import io.gavel.schema.ReleaseEncoder;
import io.gavel.schema.ResealApiKeyEncoder;
import io.gavel.schema.ResumeTradingEncoder;
import io.gavel.schema.RevokeApiKeyEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.schema.SetCalendarEncoder;
import io.gavel.schema.SetCollarEncoder;
import io.gavel.schema.SetFeeAccountEncoder;
import io.gavel.schema.SetFeesEncoder;
import io.gavel.schema.SetInstrumentEncoder;
import io.gavel.schema.SetLimitEncoder;
import io.gavel.schema.SetPasswordEncoder;
import io.gavel.schema.SetPhaseEncoder;
import io.gavel.schema.SetRoleEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.SplitAssetEncoder;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.TransferEncoder;
import java.math.BigDecimal;
import java.util.Arrays;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Encodes what an operator sends into the buffer of a {@link CommandEncoder}; each method gives the length. */
public final class AdminEncoder
{
    private final CommandEncoder commands;
    private final UnsafeBuffer buffer;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    public AdminEncoder(final CommandEncoder commands)
    {
        this.commands = commands;
        buffer = commands.buffer;
    }

    int setInstrument(final long seq, final int instrument, final int group, final int feeClass)
    {
        return commands.end(new SetInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .instrumentId(instrument).groupId(group).feeClass(feeClass).why(commands.why));
    }

    int setCollar(
        final long seq,
        final int instrument,
        final long reference,
        final int staticBps,
        final int dynamicBps,
        final long pauseNs)
    {
        return commands.end(new SetCollarEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .instrumentId(instrument).referencePriceTicks(reference).staticBandBps(staticBps)
            .dynamicBandBps(dynamicBps).pauseNs(pauseNs).why(commands.why));
    }

    /** UTC, every day of the week; the times are seconds of the day; holidays are dates. */
    int setCalendar(final long seq, final int group, final int[] seconds, final int... holidays)
    {
        final CalendarSpec spec = new CalendarSpec();
        spec.group = group;
        spec.seconds = seconds;
        for (final int holiday : holidays)
        {
            spec.days.put(holiday, 0);
        }
        return setCalendar(seq, spec);
    }

    int setCalendar(final long seq, final CalendarSpec spec)
    {
        final int[] seconds = spec.seconds;
        final SetCalendarEncoder encoder = new SetCalendarEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(seq).groupId(spec.group).preOpenSecond(seconds[0]).openingAuctionSecond(seconds[1])
            .continuousSecond(seconds[2]).closingAuctionSecond(seconds[3]).postCloseSecond(seconds[4])
            .closedSecond(seconds[5]).weekdays((short)spec.weekdays).zone(spec.zone).why(commands.why);
        final SetCalendarEncoder.TransitionsEncoder transitions = encoder.transitionsCount(spec.offsets.size());
        spec.offsets.forEach((at, offset) -> transitions.next().atUtcSecond(at).offsetSecond(offset));
        final SetCalendarEncoder.DaysEncoder days = encoder.daysCount(spec.days.size());
        spec.days.forEach((date, closing) -> days.next().date(date).closingAuctionSecond(closing)
            .kind(0 == closing ? DayKind.HOLIDAY : DayKind.HALF_DAY));
        return commands.end(encoder);
    }

    int setPhase(final long seq, final int group, final TradingPhase phase)
    {
        return commands.end(new SetPhaseEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).groupId(group)
            .phase(phase).why(commands.why));
    }

    int halt(final long seq, final int instrument)
    {
        return commands.end(new HaltEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .instrumentId(instrument)
            .why(commands.why));
    }

    int resumeTrading(final long seq, final int instrument, final long auctionNs)
    {
        return commands.end(new ResumeTradingEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .instrumentId(instrument).auctionNs(auctionNs).why(commands.why));
    }

    /** @param target as in {@link LimitTable}. */
    int setLimit(
        final long seq,
        final Scope scope,
        final long owner,
        final int target,
        final LimitType type,
        final long value,
        final int burst)
    {
        final SetLimitEncoder command = new SetLimitEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .scope(scope).ownerId(owner).instrumentId(LimitTable.instrumentIdOf(target)).limitType(type).value(value)
            .burst(burst).why(commands.why).assetId(LimitTable.assetIdOf(target));
        return target < 0 ? MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength() : commands.end(command);
    }

    int kill(final long seq, final Scope scope, final long owner)
    {
        return commands.end(new KillEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).scope(scope)
            .ownerId(owner).why(commands.why));
    }

    int release(final long seq, final Scope scope, final long owner)
    {
        return commands.end(new ReleaseEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).scope(scope)
            .ownerId(owner).why(commands.why));
    }

    int setAccountStatus(final long seq, final long account, final AccountStatus status)
    {
        return commands.end(new SetAccountStatusEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .accountId(account).status(status).why(commands.why));
    }

    int setFees(
        final long seq, final int participant, final int feeClass, final int maker, final int taker, final int auction)
    {
        return commands.end(new SetFeesEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).feeClass(feeClass).makerRate(maker).takerRate(taker).auctionRate(auction)
            .why(commands.why));
    }

    int setFeeAccount(final long seq, final long account)
    {
        return commands.end(new SetFeeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .accountId(account).why(commands.why));
    }

    int transfer(final long seq, final long from, final long to, final int assetId, final long amount)
    {
        return commands.end(new TransferEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .fromAccountId(from).toAccountId(to).amountMinor(amount).requestKey(commands.requestKey)
            .assetId(assetId).why(commands.why));
    }

    /** The price of fractions, the cash asset and the payer may be 0. */
    public int split(
        final long seq, final int assetId, final int newShares, final int oldShares, final BigDecimal price,
        final int cashAssetId, final long payerAccountId)
    {
        return endAction(new SplitAssetEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .requestKey(commands.requestKey).assetId(assetId).newShares(newShares).oldShares(oldShares)
            .cashAmount(price.unscaledValue().longValueExact()).cashDecimals((short)price.scale())
            .cashAssetId(cashAssetId).payerAccountId(payerAccountId).why(commands.why));
    }

    /** The amount is for one whole of the asset. The cash asset may be 0. */
    public int dividend(
        final long seq, final int assetId, final BigDecimal amount, final int cashAssetId, final long payerAccountId)
    {
        return endAction(new PayDividendEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .requestKey(commands.requestKey).assetId(assetId).cashAmount(amount.unscaledValue().longValueExact())
            .cashDecimals((short)amount.scale()).cashAssetId(cashAssetId).payerAccountId(payerAccountId)
            .why(commands.why));
    }

    public int rename(final long seq, final int assetId, final String symbol)
    {
        return endAction(new ChangeSymbolEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .requestKey(commands.requestKey).assetId(assetId).symbol(symbol).why(commands.why));
    }

    private int endAction(final MessageEncoderFlyweight message)
    {
        return SchemaVersion.under(Behaviour.SIXTH).rewrite(
            buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    int bustTrade(final long seq, final long matchId)
    {
        return commands.end(new BustTradeEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).matchId(matchId)
            .why(commands.why));
    }

    int correctTrade(final long seq, final long matchId, final long lots, final long price)
    {
        return commands.end(new CorrectTradeEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .matchId(matchId)
            .quantityLots(lots).priceTicks(price).why(commands.why));
    }

    int cancelOrders(
        final long seq, final int participant, final long account, final int instrument, final Side side)
    {
        return commands.end(new CancelOrdersEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).accountId(account).instrumentId(instrument).side(side).why(commands.why)
            );
    }

    int activateBehaviour(final long seq, final int version, final int knownUpTo)
    {
        return commands.end(new ActivateBehaviourEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .behaviourVersion(version).knownUpTo(knownUpTo).why(commands.why));
    }

    int addApiKey(final long seq, final int participant, final String keyId, final long expireTimeNs)
    {
        return commands.end(new AddApiKeyEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).keyId(keyId)
            .participantId(participant).kind(KeyKind.ED25519).rights(KeyRights.TRADE).expireTimeNs(expireTimeNs)
            .addresses("10.0.0.0/8").putCredential(new byte[64], 0, 64).why(commands.why));
    }

    int revokeApiKey(final long seq, final String keyId)
    {
        return commands.end(new RevokeApiKeyEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).keyId(keyId)
            .why(commands.why));
    }

    int setPassword(final long seq, final int participant, final int iterations)
    {
        final byte[] key = new byte[32];
        Arrays.fill(key, (byte)seq);
        return commands.end(new SetPasswordEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).iterations(iterations).putSalt(key, 0, 16).putStoredKey(key, 0, 32)
            .putServerKey(key, 0, 32).why(commands.why));
    }

    int disable(final long seq, final int participant)
    {
        return commands.end(new DisableParticipantEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).why(commands.why));
    }

    int enable(final long seq, final int participant)
    {
        return commands.end(new EnableParticipantEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).why(commands.why));
    }

    int setRole(final long seq, final int participant, final Role role, final int of)
    {
        return commands.end(new SetRoleEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq)
            .participantId(participant).role(role).ofParticipantId(of).why(commands.why));
    }

    /** A credential is its first byte, and zeros. */
    int resealApiKey(final long seq, final String keyId, final int from, final int to)
    {
        return commands.end(new ResealApiKeyEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(seq).keyId(keyId)
            .putReplaced(Arrays.copyOf(new byte[]{ (byte)from }, 64), 0, 64)
            .putCredential(Arrays.copyOf(new byte[]{ (byte)to }, 64), 0, 64).why(commands.why));
    }
}
