package io.gavel.chaos.simulation;

import io.gavel.engine.shard.Commands;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The beginning of every log: an operator lists three instruments and lets brokers in, with money and shares. */
final class Genesis
{
    static final int TRADERS = 3;
    static final int ACCOUNTS_PER_TRADER = 2;
    static final String[] SYMBOLS = { "AAA", "BBB", "CCC" };
    static final int FEE_ACCOUNT = TRADERS * ACCOUNTS_PER_TRADER + 1;

    private static final String[] ASSETS = { "USD", "EUR", "AAA", "BBB", "CCC" };
    private static final int CURRENCIES = 2;
    private static final int[] QUOTES = { 1, 1, 2 };
    private static final long TICK_SIZE = 10_000_000_000L;
    private static final int OPERATOR = 0;
    private static final int CONNECTION = 15;
    private static final String WHY = "genesis";

    private final List<LogEntry> entries = new ArrayList<>();
    private final SentCommands sent;
    private final long sessionId;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long clientSeq;
    private long timestampNs = VirtualTime.EPOCH_NS - 1_000;

    Genesis(final long sessionId, final SentCommands sent)
    {
        this.sessionId = sessionId;
        this.sent = sent;
    }

    /** The entries, committed all. */
    List<LogEntry> entries(final int behaviour)
    {
        entries.add(new LogEntry(LogEntry.Kind.NEW_TERM, 0, timestampNs++, 0, behaviour));
        entries.add(new LogEntry(LogEntry.Kind.SESSION_OPEN, 0, timestampNs++, sessionId, OPERATOR));
        message(new ResumeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .lastReportSeq(0).correlationId(1).connectionId(CONNECTION).sdkVersion(1).encodedLength());
        for (int i = 0; i < ASSETS.length; i++)
        {
            message(new AddAssetEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .decimals((short)(i < CURRENCIES ? 4 : 0)).symbol(ASSETS[i]).why(WHY).encodedLength());
        }
        for (int i = 0; i < SYMBOLS.length; i++)
        {
            message(new AddInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .tickSize(TICK_SIZE).lotSize(1).baseAssetId(CURRENCIES + 1 + i).quoteAssetId(QUOTES[i])
                .symbol(SYMBOLS[i]).why(WHY).encodedLength());
        }
        for (int trader = 1; trader <= TRADERS; trader++)
        {
            addParticipant(trader, Role.TRADER);
        }
        for (int account = 1; account <= FEE_ACCOUNT; account++)
        {
            final int owner = FEE_ACCOUNT == account ? OPERATOR : (account + 1) / ACCOUNTS_PER_TRADER;
            message(new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .participantId(owner).status(AccountStatus.VERIFIED).why(WHY).encodedLength());
        }
        message(new SetFeeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
            .accountId(FEE_ACCOUNT).why(WHY).encodedLength());
        message(new SetFeesEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
            .participantId(-1).feeClass(0).makerRate(500).takerRate(2_000).auctionRate(1_000).why(WHY).encodedLength());
        for (int account = 1; account < FEE_ACCOUNT; account++)
        {
            fund(account);
        }
        offerFunding();
        entries.add(new LogEntry(LogEntry.Kind.SESSION_CLOSE, 0, timestampNs, sessionId, 0));
        return entries;
    }

    // USD gets a custodian, each trader a key that may withdraw, and makers a rebate.
    private void offerFunding()
    {
        addParticipant(TRADERS + 1, Role.CUSTODIAN);
        newest(begin(new SetFundingTermsEncoder()).assetId(1).custodianId(TRADERS + 1).feeMinor(100).dayLimitMinor(-1)
            .approvalAboveMinor(5_000_000).custodianDayLimitMinor(-1).why(WHY));
        for (int trader = 1; trader <= TRADERS; trader++)
        {
            newest(begin(new AddApiKeyEncoder()).keyId("w" + trader).participantId(trader).kind(KeyKind.ED25519)
                .rights(KeyRights.TRADE).mayWithdraw((short)1).why(WHY));
        }
        newest(begin(new SetFeesEncoder()).participantId(1).takerRate(1_000).makerRebateRate(1_500).why(WHY));
        final SetFeeTiersEncoder tiers = begin(new SetFeeTiersEncoder()).assetId(1).why(WHY);
        tiers.ratesCount(1).next().volumeMinor(1_000_000).takerRate(1_200).makerRebateRate(400);
        newest(tiers);
    }

    private <E extends MessageEncoderFlyweight> E begin(final E command)
    {
        Commands.begin(command).buffer().putLong(
            MessageHeaderEncoder.ENCODED_LENGTH, ++clientSeq, ByteOrder.LITTLE_ENDIAN);
        return command;
    }

    private void newest(final MessageEncoderFlyweight command)
    {
        add(Commands.bytes(command));
    }

    private void addParticipant(final int trader, final Role role)
    {
        final AddParticipantEncoder command = new AddParticipantEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(++clientSeq).iterations(4096).role(role).name("p" + trader).ofParticipantId(-1).why(WHY);
        for (int i = 0; i < AddParticipantEncoder.storedKeyLength(); i++)
        {
            command.storedKey(i, (short)(i + trader)).serverKey(i, (short)(i + 100));
        }
        for (int i = 0; i < AddParticipantEncoder.saltLength(); i++)
        {
            command.salt(i, (short)i);
        }
        message(command.encodedLength());
    }

    private void fund(final int account)
    {
        for (int i = 0; i < ASSETS.length; i++)
        {
            message(new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .accountId(account).deltaMinor(i < CURRENCIES ? 20_000_000_000L : 5_000).assetId(i + 1).requestKey(0)
                .why(WHY).encodedLength());
        }
    }

    private void message(final int bodyLength)
    {
        final byte[] message =
            new byte[SchemaVersion.FIRST.rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength)];
        buffer.getBytes(0, message);
        add(message);
    }

    private void add(final byte[] message)
    {
        sent.onSent(OPERATOR, CONNECTION, message);
        entries.add(new LogEntry(LogEntry.Kind.MESSAGE, 0, timestampNs++, sessionId, 0, message));
    }
}
