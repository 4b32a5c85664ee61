package io.gavel.cluster.warmup;

import io.gavel.schema.*;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the commands that make a venue for the state machine alone, as in a warm-up or a benchmark. */
public abstract class SetUpCommands
{
    /** Session of the first operator; the participant that was added as n-th, from 0, has the session n + 2. */
    public static final long OPERATOR_SESSION = 1;

    // The first asset; the share of instrument n follows as the n-th.
    protected static final int CURRENCY = 1;
    private static final int CURRENCY_DECIMALS = 4;
    private static final long TICK_SIZE_PER_MINOR = 100_000_000;

    protected final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    protected final MessageHeaderEncoder header = new MessageHeaderEncoder();

    private final String why;
    private int assets;
    private long operatorSeq;

    protected SetUpCommands(final String why)
    {
        this.why = why;
    }

    /** Takes the command that is in the buffer. */
    protected abstract void add(long sessionId, int bodyLength);

    /** Resumes the connection 0 of whom a session belongs to. */
    public void resume(final long sessionId)
    {
        final ResumeEncoder encoder = new ResumeEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.lastReportSeq(0).correlationId(1).connectionId(0).sdkVersion(1);
        add(sessionId, encoder.encodedLength());
    }

    /**
     * Lists a share, whose number is one more than that of the last.
     *
     * @param symbol    at most 16 characters.
     * @param tickMinor in 1/10,000 of the currency.
     */
    public void addShare(final String symbol, final long tickMinor)
    {
        if (assets == 0)
        {
            addAsset("USD", CURRENCY_DECIMALS);
        }
        addAsset(symbol, 0);
        final AddInstrumentEncoder encoder = new AddInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).tickSize(tickMinor * TICK_SIZE_PER_MINOR).lotSize(1)
            .baseAssetId(assets).quoteAssetId(CURRENCY).symbol(symbol).why(why)
            .referencePriceTicks(0).pauseNs(0).staticBandBps(0).dynamicBandBps(0);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    private void addAsset(final String symbol, final int decimals)
    {
        assets++;
        final AddAssetEncoder encoder = new AddAssetEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).decimals((short)decimals).symbol(symbol).why(why);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** Adds a participant that may trade, whose number is one more than that of the last, from 1. */
    public void addTrader(final String name)
    {
        addParticipant(name, Role.TRADER);
    }

    protected void addParticipant(final String name, final Role role)
    {
        final AddParticipantEncoder encoder = new AddParticipantEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).iterations(4_096).role(role).name(name).ofParticipantId(-1).why(why);
        for (int i = 0; i < AddParticipantEncoder.storedKeyLength(); i++)
        {
            encoder.storedKey(i, (short)(1 + i)).serverKey(i, (short)(2 + i));
        }
        for (int i = 0; i < AddParticipantEncoder.saltLength(); i++)
        {
            encoder.salt(i, (short)(3 + i));
        }
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** Opens an account, whose number is one more than that of the last, from 1. */
    public void addAccount(final int participantId)
    {
        final AddAccountEncoder encoder = new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).participantId(participantId).status(AccountStatus.VERIFIED).why(why);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /**
     * Puts money into an account.
     *
     * @param deltaMinor in 1/10,000 of the currency.
     */
    public void depositMoney(final long accountId, final long deltaMinor)
    {
        deposit(accountId, CURRENCY, deltaMinor);
    }

    /** Puts shares into an account. */
    public void depositShares(final long accountId, final int instrumentId, final long shares)
    {
        deposit(accountId, CURRENCY + instrumentId, shares);
    }

    private void deposit(final long accountId, final int assetId, final long deltaMinor)
    {
        final AdjustBalanceEncoder encoder = new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).accountId(accountId).deltaMinor(deltaMinor).assetId(assetId)
            .requestKey(0).why(why);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** The session of a participant, from 0. */
    public static long session(final int participant)
    {
        return OPERATOR_SESSION + 1 + participant;
    }

    protected long nextSeq()
    {
        return ++operatorSeq;
    }
}
