package io.gavel.client;

import io.gavel.client.query.Queries;
import io.gavel.client.transport.Message;
import io.gavel.schema.*;
import io.gavel.schema.AddApiKeyEncoder;
import io.gavel.schema.LiftLeaseEncoder;
import io.gavel.schema.SetCapacityEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Lei;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.ScramSha256;
import io.gavel.venue.Symbols;
import io.gavel.venue.Why;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.message;

/**
 * What an operator may do. Commands go through the same log, and are executed exactly once, as orders are; the venue
 * answers a participant who is no operator with {@code NOT_PERMITTED}. Arguments that can be told wrong beforehand, a
 * symbol that is not listed among them, are thrown as {@link IllegalArgumentException}; what the venue refuses is an
 * {@link AdminReport} that {@linkplain AdminReport#isRejected() is rejected}. Each command carries the operator's
 * reason, which the venue keeps in its events: say it by {@link #because(String)}, as in
 * {@code client.operator().because("runaway algorithm").risk().kill(Scope.PARTICIPANT, 7)}.
 */
public final class GavelOperator
{
    /** The reason of who gives none. */
    public static final String UNSPECIFIED = "unspecified";

    /** For "no participant", and for "every participant". */
    public static final int NO_PARTICIPANT = -1;

    private static final int DECIMALS_MAX = 12;

    private final Route route;
    private final ClientCore core;
    private final String why;

    GavelOperator(final Route route, final String why)
    {
        this.route = route;
        core = route.core();
        this.why = why;
    }

    /** The reason that its commands carry. */
    public String why()
    {
        return why;
    }

    Asset asset(final String symbol)
    {
        return core.asset(symbol);
    }

    Listing instrument(final String symbol)
    {
        return core.instrument(symbol);
    }

    CompletableFuture<AdminReport> submit(final MessageEncoderFlyweight message)
    {
        return submit(message, null);
    }

    /** For a command that goes to the shard of an instrument which it does not name. */
    CompletableFuture<AdminReport> submit(final MessageEncoderFlyweight message, final Listing instrument)
    {
        return route.submit(Message.bytes(message), instrument, Message.ONESELF, core.newCommandFuture());
    }

    Route route()
    {
        return route;
    }

    ClientCore core()
    {
        return core;
    }

    /**
     * The same calls, with a reason.
     *
     * @param newWhy one line of 1 to 64 bytes in UTF-8.
     * @return a view whose commands, and those of its desks, carry this reason.
     * @throws IllegalArgumentException where it is no such text.
     */
    public GavelOperator because(final String newWhy)
    {
        return new GavelOperator(route, Why.check(newWhy));
    }

    /**
     * Puts the next rules of the state machine into force, for good. A node whose build does not have them stops.
     *
     * @param version   one more than the behaviour version that holds.
     * @param knownUpTo the newest version that the build of every node can execute, as the nodes' statuses say.
     * @return the report; its resultId is the version.
     */
    public CompletableFuture<AdminReport> activateBehaviour(final int version, final int knownUpTo)
    {
        AdminChecks.check(version > 1, "behaviour " + version + ": expected 2 or more, as every venue has 1");
        return submit(message(new ActivateBehaviourEncoder()).behaviourVersion(version).knownUpTo(knownUpTo).why(why));
    }

    /**
     * Adds a FIX session, or replaces its definition. Its sequence numbers stay, and a gateway logs it out.
     *
     * @param participantId a trader.
     * @param definition    1 to 4,096 bytes, as the gateways read them.
     */
    public CompletableFuture<AdminReport> defineFixSession(
        final String compId, final int participantId, final byte[] definition)
    {
        return submit(message(new DefineFixSessionEncoder()).compId(AdminChecks.name("compId", compId))
            .participantId(participantId).why(why)
            .putDefinition(FixSessionDesk.checked(definition), 0, definition.length));
    }

    /** Removes a FIX session, but for its sequence numbers. The report says ALREADY_SO where there is none. */
    public CompletableFuture<AdminReport> removeFixSession(final String compId)
    {
        return submit(message(new RemoveFixSessionEncoder()).compId(AdminChecks.name("compId", compId)).why(why));
    }

    /**
     * Opens a venue that a restore has left closed. Each shard is opened by itself: call it on
     * {@link GavelClient#shard(int)}.
     */
    public CompletableFuture<AdminReport> openVenue()
    {
        return submit(message(new OpenVenueEncoder()).why(why));
    }

    /** Says that the restrictions which a restore has lost are repeated. Otherwise like {@link #openVenue()}. */
    public CompletableFuture<AdminReport> endRestoreReview()
    {
        return submit(message(new EndRestoreReviewEncoder()).why(why));
    }

    /**
     * Lets one shard trade although it may have missed a stop, until its {@link ShardDesk#setLease lease} is next
     * renewed. Call it on {@link GavelClient#shard(int)}, or on a client of that shard's own members.
     */
    public CompletableFuture<AdminReport> liftLease()
    {
        return submit(message(new LiftLeaseEncoder()).why(why));
    }

    /**
     * Sets how much memory the state may take on each node. The venue refuses more than the leader's heap holds, and
     * does not know the other nodes' heaps.
     */
    public CompletableFuture<AdminReport> setCapacity(final long capacityBytes)
    {
        AdminChecks.check(capacityBytes > 0, "capacity of " + capacityBytes + " bytes: expected more than 0");
        return submit(message(new SetCapacityEncoder()).capacityBytes(capacityBytes).why(why));
    }

    /** The shards. It needs a client that was connected with {@link GavelClient.Context#allShards()}. */
    public ShardDesk shards()
    {
        return new ShardDesk(route, Message.ONESELF, why);
    }

    /** Groups, collars, ticks, lots and the delisting of instruments. */
    public InstrumentDesk instruments()
    {
        return new InstrumentDesk(this);
    }

    /** The trading day: calendars, phases, halts. */
    public DayDesk day()
    {
        return new DayDesk(this);
    }

    /** Limits, kill switches and the status of accounts. */
    public RiskDesk risk()
    {
        return new RiskDesk(this);
    }

    /** How operators and risk officers log on. */
    public StaffDesk staff()
    {
        return new StaffDesk(this);
    }

    /** Two-person control, and the commands that wait for a second person. */
    public ProposalDesk proposals()
    {
        return new ProposalDesk(this);
    }

    /** Splits, dividends and changes of symbol. */
    public CorporateActionDesk corporateActions()
    {
        return new CorporateActionDesk(this);
    }

    /** Balances, fees and trades. */
    public LedgerDesk ledger()
    {
        return new LedgerDesk(this);
    }

    /**
     * Adds an asset: money, a share, a coin.
     *
     * @param symbol   one that {@link Symbols} allows.
     * @param decimals 0 to 12.
     * @return the report; its resultId is the assetId.
     */
    public CompletableFuture<AdminReport> addAsset(final String symbol, final int decimals)
    {
        AdminChecks.check(decimals >= 0 && decimals <= DECIMALS_MAX,
            "decimals " + decimals + ": expected 0 to " + DECIMALS_MAX);
        return submit(message(new AddAssetEncoder())
            .decimals((short)decimals).symbol(AdminChecks.symbol(symbol)).why(why));
    }

    /**
     * Gives an asset the id by which it is known elsewhere, such as an ISIN. A change of symbol keeps it. The report
     * says DUPLICATE_OUTSIDE_ID where another asset has it, and ALREADY_SO where this one has.
     *
     * @param asset     its symbol.
     * @param outsideId up to 64 printable ASCII characters without spaces, compared exactly; null or empty for none.
     */
    public CompletableFuture<AdminReport> setOutsideId(final String asset, final String outsideId)
    {
        final Asset of = asset(asset);
        return submit(core.about(of, message(new SetOutsideIdEncoder())).outsideId(AdminChecks.outsideId(outsideId))
            .assetId(of.assetId()).why(why));
    }

    /**
     * Lists an instrument with {@link Collar#DEFAULT}, or before behaviour 23 without a collar. A tick of one lot has
     * to be worth a whole number of the quote asset's smallest unit.
     *
     * @param symbol   one that {@link Symbols} allows.
     * @param base     symbol of the asset that is bought and sold.
     * @param quote    symbol of the asset that it is paid in.
     * @param tickSize smallest step of its price, &gt; 0.
     * @param lotSize  smallest quantity, &gt; 0.
     * @return the report; its resultId is the instrumentId. {@link Listing#checkSteps} explains INVALID_TICK_SIZE.
     */
    public CompletableFuture<AdminReport> addInstrument(
        final String symbol, final String base, final String quote, final BigDecimal tickSize, final BigDecimal lotSize)
    {
        final boolean takesCollar = Feature.LISTED_COLLARS.isIn(core.behaviourVersion());

        return addInstrument(symbol, base, quote, tickSize, lotSize, takesCollar ? Collar.DEFAULT : Collar.NONE);
    }

    /** The same with another collar. Any but {@link Collar#NONE} needs behaviour 23. */
    public CompletableFuture<AdminReport> addInstrument(
        final String symbol, final String base, final String quote, final BigDecimal tickSize, final BigDecimal lotSize,
        final Collar collar)
    {
        AdminChecks.symbol(symbol);
        AdminChecks.check(tickSize != null && lotSize != null, "the tick size or the lot size is missing");
        final Asset baseAsset = asset(base);
        final long ticks = AdminChecks.tickSize(tickSize);
        final long lots = AdminChecks.lotSize(lotSize, baseAsset);
        final Asset quoteAsset = asset(quote);
        final Listing listing = new Listing(0, symbol, baseAsset, quoteAsset, ticks, lots);
        final CompletableFuture<AdminReport> answer = submit(
            core.about(baseAsset, core.about(quoteAsset, message(new AddInstrumentEncoder()))).tickSize(ticks)
            .lotSize(lots).baseAssetId(baseAsset.assetId()).quoteAssetId(quoteAsset.assetId()).symbol(symbol).why(why)
            .referencePriceTicks(OrderChecks.ticksOrNone(collar.referencePrice(), listing))
            .staticBandBps(collar.staticBandBps()).dynamicBandBps(collar.dynamicBandBps())
            .pauseNs(collar.pause().toNanos()));
        return core.cache().get(symbol) == null ? answer : rebinding(answer, listing);
    }

    /** Binds a symbol to the id in an answer. The venue tells every session of it, but only after the answer. */
    CompletableFuture<AdminReport> rebinding(final CompletableFuture<AdminReport> answer, final Listing terms)
    {
        return answer.thenApply((report) ->
        {
            if (!report.isRejected())
            {
                core.cache().onSuccessor(new Listing((int)report.resultId(), terms.symbol(), terms.base(),
                    terms.quote(), terms.tickSize(), terms.lotSize()));
            }
            return report;
        });
    }

    /**
     * Lets somebody log on. Only a salted verifier of the password leaves this process.
     *
     * @param name            up to 32 of a-z, A-Z, 0-9, '.', '_' and '-'.
     * @param password        not empty; not kept.
     * @param role            what the participant may do.
     * @param ofParticipantId whose accounts and executions a {@code DROP_COPY_READER} reads; else
     *                        {@link #NO_PARTICIPANT}.
     * @return the report; its resultId is the participantId.
     */
    public CompletableFuture<AdminReport> addParticipant(
        final String name, final char[] password, final Role role, final int ofParticipantId)
    {
        AdminChecks.check(name != null && name.matches("[A-Za-z0-9._-]{1,32}"),
            "name '" + name + "': expected 1 to 32 of A-Z, a-z, 0-9, '.', '_' and '-'");
        checkRole(role, ofParticipantId);
        final ScramSha256.Verifier verifier = verifier(password);
        return submit(message(new AddParticipantEncoder())
            .iterations(verifier.iterations()).role(role).name(name).ofParticipantId(ofParticipantId).why(why)
            .putSalt(verifier.salt(), 0, verifier.salt().length)
            .putStoredKey(verifier.storedKey(), 0, verifier.storedKey().length)
            .putServerKey(verifier.serverKey(), 0, verifier.serverKey().length));
    }

    private static void checkRole(final Role role, final int ofParticipantId)
    {
        AdminChecks.check(role != null && role != Role.NULL_VAL,
            "role " + role +
            ": expected TRADER, OPERATOR, RISK_OFFICER, GATEWAY, DROP_COPY_READER, MARKET_DATA_READER, CUSTODIAN or " +
            "ONBOARDING");
        AdminChecks.check(role == Role.DROP_COPY_READER ? ofParticipantId >= 0 : ofParticipantId == NO_PARTICIPANT,
            "ofParticipantId " + ofParticipantId + ": a DROP_COPY_READER reads what one participant does, and no " +
            "other role takes one");
    }

    private ScramSha256.Verifier verifier(final char[] password)
    {
        AdminChecks.check(password != null && password.length > 0, "the password is missing");
        return core.verifier(password);
    }

    /**
     * Gives a participant a new password, and ends its other sessions. Every role may do so for itself: this client
     * then goes on, and uses the new password when it next logs on.
     *
     * @param password not empty. Only a salted verifier of it leaves this process.
     */
    public CompletableFuture<AdminReport> setPassword(final int participantId, final char[] password)
    {
        final ScramSha256.Verifier verifier = verifier(password);
        final CompletableFuture<AdminReport> answer = submit(message(new SetPasswordEncoder())
            .participantId(participantId).iterations(verifier.iterations()).why(why)
            .putSalt(verifier.salt(), 0, verifier.salt().length)
            .putStoredKey(verifier.storedKey(), 0, verifier.storedKey().length)
            .putServerKey(verifier.serverKey(), 0, verifier.serverKey().length));
        if (participantId == core.participantId())
        {
            core.onOwnPasswordSent(password, answer);
            if (route.router() != null)
            {
                route.router().cores().others().forEach((other) -> other.onOwnPasswordSent(password, answer));
            }
        }
        return answer;
    }

    /**
     * Locks a participant out, and its drop copy readers with it. Its sessions end, its API keys are revoked for good,
     * and its open orders are cancelled. The last operator is refused as {@code LAST_OPERATOR}.
     */
    public CompletableFuture<AdminReport> disableParticipant(final int participantId)
    {
        return submit(message(new DisableParticipantEncoder()).participantId(participantId).why(why));
    }

    /** Lets a disabled participant log on again, with the password that it has. */
    public CompletableFuture<AdminReport> enableParticipant(final int participantId)
    {
        return submit(message(new EnableParticipantEncoder()).participantId(participantId).why(why));
    }

    /** Sets a participant's legal entity identifier, or removes it by an empty one. */
    public CompletableFuture<AdminReport> setLei(final int participantId, final String lei)
    {
        AdminChecks.check(lei != null && (lei.isEmpty() || Lei.isValid(lei)),
            "LEI '" + lei + "': expected 20 capital letters or digits, with the right check digits");
        return submit(message(new SetLeiEncoder()).participantId(participantId).lei(lei).why(why));
    }

    /**
     * Has a participant's orders rejected as {@code PARTIES_REQUIRED} unless they have these terms. It replaces the
     * earlier set. Open orders stay, and can always be reduced or cancelled.
     */
    public CompletableFuture<AdminReport> requireTerms(final int participantId, final Set<OrderParties.Term> terms)
    {
        AdminChecks.check(terms != null && OrderParties.Term.REQUIRABLE.containsAll(terms),
            "required terms " + terms + ": expected any of " + OrderParties.Term.REQUIRABLE);
        return submit(message(new SetRequiredTermsEncoder())
            .participantId(participantId).requiredTerms((short)OrderParties.Term.bitsOf(terms)).why(why));
    }

    /**
     * Gives a participant another role. Its other sessions end, its API keys are revoked, and its open orders are
     * cancelled where the role may not trade. The last operator is refused as {@code LAST_OPERATOR}.
     *
     * @param ofParticipantId whose executions a {@code DROP_COPY_READER} reads; else {@link #NO_PARTICIPANT}.
     */
    public CompletableFuture<AdminReport> setRole(final int participantId, final Role role, final int ofParticipantId)
    {
        checkRole(role, ofParticipantId);
        return submit(message(new SetRoleEncoder())
            .participantId(participantId).role(role).ofParticipantId(ofParticipantId).why(why));
    }

    /**
     * Replaces the credential of an API key by the same secret, sealed for another master key. It is rejected as
     * {@code ALREADY_SO} where the key is gone, or has changed since it was read.
     *
     * @param key        as the venue gave it.
     * @param credential of {@link ApiKey#CREDENTIAL_LENGTH} bytes.
     */
    public CompletableFuture<AdminReport> resealApiKey(final ApiKey key, final byte[] credential)
    {
        AdminChecks.check(key.credential().length == ApiKey.CREDENTIAL_LENGTH &&
            credential.length == ApiKey.CREDENTIAL_LENGTH, "expected credentials of 64 bytes");
        return submit(message(new ResealApiKeyEncoder()).keyId(key.keyId()).why(why)
            .putReplaced(key.credential(), 0, credential.length).putCredential(credential, 0, credential.length));
    }

    /**
     * Opens an account.
     *
     * @param participantId who owns it.
     * @param status        {@code VERIFIED}, or {@code PENDING} where it may not trade yet.
     * @return the report; its resultId is the accountId.
     */
    public CompletableFuture<AdminReport> addAccount(final int participantId, final AccountStatus status)
    {
        AdminChecks.check(participantId >= 0, "participantId " + participantId + " must not be below zero");
        AdminChecks.check(status == AccountStatus.PENDING || status == AccountStatus.VERIFIED,
            "status " + status + ": a new account is PENDING or VERIFIED");
        return submit(message(new AddAccountEncoder()).participantId(participantId).status(status).why(why));
    }

    /**
     * Has every node hash its state at one position of the log; each then shows the hash in its status.
     *
     * @return the report; its resultId is the hash.
     */
    public CompletableFuture<AdminReport> hashState()
    {
        return submit(message(new HashStateEncoder()).why(why));
    }

    /** As {@link #hashState()}, but trading goes on, and the report's resultId is 0. */
    public CompletableFuture<AdminReport> hashStateInBackground()
    {
        return submit(message(new HashStateEncoder()).why(why).background((short)1));
    }

    /** Expires the orders that are good for the day; the report's resultId is how many there are. */
    public CompletableFuture<AdminReport> closeDay()
    {
        return submit(message(new CloseDayEncoder()).why(why));
    }

    /** As {@link OnboardingDesk#onboard}, with this operator's reason. */
    public CompletableFuture<AdminReport> onboard(final String name, final ApiKey key)
    {
        return submit(OnboardingDesk.command(name, key).why(why));
    }

    /** As {@link GavelClient#addApiKey}, with this operator's reason. */
    public CompletableFuture<AdminReport> addApiKey(final ApiKey key)
    {
        return submit(keyCommand(key).why(why));
    }

    /** Without its reason. */
    static AddApiKeyEncoder keyCommand(final ApiKey key)
    {
        return message(new AddApiKeyEncoder()).keyId(key.keyId()).participantId(key.participantId())
            .kind(key.kind()).rights(key.rights()).expireTimeNs(key.expireTimeNs()).addresses(key.addresses())
            .putCredential(AdminChecks.credential(key), 0, ApiKey.CREDENTIAL_LENGTH)
            .mayWithdraw(Message.flag(key.mayWithdraw()));
    }

    /** Revokes anybody's API key for good. */
    public CompletableFuture<AdminReport> revokeApiKey(final String keyId)
    {
        return submit(message(new RevokeApiKeyEncoder()).keyId(keyId).why(why));
    }

    /** Everyone who may log on, by ascending id. On a large venue, use {@link GavelClient#directory()}. */
    public CompletableFuture<List<Participant>> participants()
    {
        return core.ask(Queries.participants());
    }

    /**
     * Has every node take a snapshot. The answer comes before it is complete: that every node has taken it is told by
     * the {@code snapshotCount} of each node's status. Where the leader dies just then, there may be none: ask again.
     */
    public CompletableFuture<AdminReport> takeSnapshot()
    {
        return submit(message(new TakeSnapshotEncoder()).why(why));
    }

    /** As {@link #addParticipant(String, char[], Role, int)}, for whom reads nobody else's drop copy. */
    public CompletableFuture<AdminReport> addParticipant(final String name, final char[] password, final Role role)
    {
        return addParticipant(name, password, role, NO_PARTICIPANT);
    }

    /** Opens an account that may trade at once; the report's resultId is the accountId. */
    public CompletableFuture<AdminReport> addAccount(final int participantId)
    {
        return addAccount(participantId, AccountStatus.VERIFIED);
    }

    /** As {@link LedgerDesk#deposit}, without a request key. */
    public CompletableFuture<AdminReport> deposit(final long accountId, final String asset, final BigDecimal amount)
    {
        return ledger().deposit(accountId, asset, amount, LedgerDesk.NO_KEY);
    }

    /** As {@link LedgerDesk#withdraw}, without a request key. */
    public CompletableFuture<AdminReport> withdraw(final long accountId, final String asset, final BigDecimal amount)
    {
        return ledger().withdraw(accountId, asset, amount, LedgerDesk.NO_KEY);
    }
}
