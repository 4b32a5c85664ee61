package io.gavel.venue;

import io.gavel.schema.*;
import io.gavel.schema.LiftLeaseDecoder;
import io.gavel.schema.SetLeaseDecoder;
import io.gavel.schema.SkipIdsDecoder;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.Arrays;
import java.util.Set;

import static io.gavel.schema.Role.*;
import static io.gavel.venue.Reach.*;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The commands of {@code admin.xml}: for each its message, its {@link Reach} on a venue with shards, and the roles that
 * may send it. The engine and the SDK both read this table. A trader may touch only what is his own, which each
 * command's handler checks. A node replays old logs by these rows, so a change to one needs a new behaviour version.
 */
public enum AdminCommand
{
    ADD_ASSET(new AddAssetDecoder(), COPIED, OPERATOR),
    SET_OUTSIDE_ID(new SetOutsideIdDecoder(), COPIED, OPERATOR),
    ADD_INSTRUMENT(new AddInstrumentDecoder(), COPIED, OPERATOR),
    DELIST_INSTRUMENT(new DelistInstrumentDecoder(), COPIED, OPERATOR),
    SET_TICK_AND_LOT(new SetTickAndLotDecoder(), COPIED, OPERATOR),
    SET_INSTRUMENT(new SetInstrumentDecoder(),
        byInstrument(SetInstrumentDecoder.instrumentIdEncodingOffset(), LOCAL), OPERATOR),
    SET_COLLAR(new SetCollarDecoder(), byInstrument(SetCollarDecoder.instrumentIdEncodingOffset(), LOCAL), OPERATOR),

    SPLIT_ASSET(new SplitAssetDecoder(),
        byAsset(SplitAssetDecoder.assetIdEncodingOffset(), SplitAssetDecoder.requestKeyEncodingOffset()), OPERATOR),
    PAY_DIVIDEND(new PayDividendDecoder(),
        byAsset(PayDividendDecoder.assetIdEncodingOffset(), PayDividendDecoder.requestKeyEncodingOffset()), OPERATOR),
    CHANGE_SYMBOL(new ChangeSymbolDecoder(), COPIED, OPERATOR),

    SET_CALENDAR(new SetCalendarDecoder(), COPIED, OPERATOR),
    SET_DAY_ROLL(new SetDayRollDecoder(), COPIED, OPERATOR),
    SET_PHASE(new SetPhaseDecoder(), COPIED, OPERATOR),
    CLOSE_DAY(new CloseDayDecoder(), COPIED, OPERATOR),
    HALT(new HaltDecoder(), byInstrument(HaltDecoder.instrumentIdEncodingOffset(), URGENT), OPERATOR, RISK_OFFICER),
    RESUME_TRADING(new ResumeTradingDecoder(),
        byInstrument(ResumeTradingDecoder.instrumentIdEncodingOffset(), URGENT), OPERATOR, RISK_OFFICER),

    ADD_PARTICIPANT(new AddParticipantDecoder(), COPIED, OPERATOR),
    SET_PASSWORD(new SetPasswordDecoder(), COPIED, Role.values()),
    DISABLE_PARTICIPANT(new DisableParticipantDecoder(), COPIED, OPERATOR),
    ENABLE_PARTICIPANT(new EnableParticipantDecoder(), COPIED, OPERATOR),
    SET_ROLE(new SetRoleDecoder(), COPIED, OPERATOR),
    ADD_API_KEY(new AddApiKeyDecoder(), COPIED, OPERATOR, TRADER),
    REVOKE_API_KEY(new RevokeApiKeyDecoder(), COPIED, OPERATOR, TRADER),
    RESEAL_API_KEY(new ResealApiKeyDecoder(), COPIED, OPERATOR),
    ADD_ACCOUNT(new AddAccountDecoder(), COPIED, OPERATOR),
    SET_ACCOUNT_STATUS(new SetAccountStatusDecoder(), COPIED, OPERATOR, RISK_OFFICER),
    ONBOARD_TRADER(new OnboardTraderDecoder(), COPIED, OPERATOR, ONBOARDING),
    REPORT_IDENTITY_CHECK(new ReportIdentityCheckDecoder(), COPIED, OPERATOR, ONBOARDING),

    SET_LIMIT(new SetLimitDecoder(),
        byInstrument(SetLimitDecoder.instrumentIdEncodingOffset(), COPIED), OPERATOR, RISK_OFFICER),
    CANCEL_ORDERS(new CancelOrdersDecoder(),
        byInstrument(CancelOrdersDecoder.instrumentIdEncodingOffset(), EACH), OPERATOR, RISK_OFFICER),
    KILL(new KillDecoder(), URGENT, OPERATOR, RISK_OFFICER, TRADER),
    RELEASE(new ReleaseDecoder(), URGENT, OPERATOR, RISK_OFFICER, TRADER),

    ADJUST_BALANCE(new AdjustBalanceDecoder(),
        byAsset(AdjustBalanceDecoder.assetIdEncodingOffset(), AdjustBalanceDecoder.requestKeyEncodingOffset()),
        OPERATOR),
    TRANSFER(new TransferDecoder(),
        byAsset(TransferDecoder.assetIdEncodingOffset(), TransferDecoder.requestKeyEncodingOffset()), OPERATOR, TRADER),
    BUST_TRADE(new BustTradeDecoder(), BY_TRADE, OPERATOR),
    CORRECT_TRADE(new CorrectTradeDecoder(), BY_TRADE, OPERATOR),
    SET_FEES(new SetFeesDecoder(), COPIED, OPERATOR),
    SET_FEE_ACCOUNT(new SetFeeAccountDecoder(), COPIED, OPERATOR),
    SET_FEE_TIERS(new SetFeeTiersDecoder(), COPIED, OPERATOR),

    SET_FUNDING_TERMS(new SetFundingTermsDecoder(), COPIED, OPERATOR),
    ADD_DESTINATION(new AddDestinationDecoder(), FIRST_ONLY, TRADER),
    REMOVE_DESTINATION(new RemoveDestinationDecoder(), FIRST_ONLY, OPERATOR, RISK_OFFICER, TRADER),
    END_RECONCILIATION(new EndReconciliationDecoder(), FIRST_ONLY, OPERATOR, CUSTODIAN),
    REPORT_DEPOSIT(new ReportDepositDecoder(), FIRST_ONLY, OPERATOR, CUSTODIAN),
    REQUEST_WITHDRAWAL(new RequestWithdrawalDecoder(), FIRST_ONLY, TRADER),
    CANCEL_WITHDRAWAL(new CancelWithdrawalDecoder(), FIRST_ONLY, TRADER),
    DECIDE_WITHDRAWAL(new DecideWithdrawalDecoder(), FIRST_ONLY, OPERATOR, RISK_OFFICER),
    REPORT_WITHDRAWAL(new ReportWithdrawalDecoder(), FIRST_ONLY, OPERATOR, CUSTODIAN),
    PLACE_PAYMENT(new PlacePaymentDecoder(), FIRST_ONLY, OPERATOR),
    RESTATE_WITHDRAWAL(new RestateWithdrawalDecoder(), FIRST_ONLY, OPERATOR, CUSTODIAN),

    ACTIVATE_BEHAVIOUR(new ActivateBehaviourDecoder(), LOCAL, OPERATOR),
    SET_STRICT(new SetStrictDecoder(), LOCAL, OPERATOR),
    SET_CAPACITY(new SetCapacityDecoder(), LOCAL, OPERATOR),
    HASH_STATE(new HashStateDecoder(), LOCAL, OPERATOR, RISK_OFFICER),
    TAKE_SNAPSHOT(new TakeSnapshotDecoder(), LOCAL, OPERATOR),

    ADD_SHARD(new AddShardDecoder(), COPIED, OPERATOR),
    REMOVE_SHARD(new RemoveShardDecoder(), COPIED, OPERATOR),
    MOVE_ASSET(new MoveAssetDecoder(), COPIED, OPERATOR),
    SETTLE_DEBT(new SettleDebtDecoder(), LOCAL, OPERATOR),
    SET_HOME(new SetHomeDecoder(), ONLY_AS_COPY, OPERATOR),
    SET_SWITCH(new SetSwitchDecoder(), ONLY_AS_COPY, OPERATOR),
    END_MOVE(new EndMoveDecoder(), ONLY_AS_COPY, OPERATOR),
    TAKE_OVER_TRADING(new TakeOverTradingDecoder(), ONLY_AS_COPY, OPERATOR),
    TAKE_OVER_TRADED(new TakeOverTradedDecoder(), ONLY_AS_COPY, OPERATOR),
    TAKE_OVER_IDS(new TakeOverIdsDecoder(), ONLY_AS_COPY, OPERATOR),
    TAKE_OVER_REQUEST(new TakeOverRequestDecoder(), ONLY_AS_COPY, OPERATOR),
    SET_LAST_PRICE(new SetLastPriceDecoder(), ONLY_AS_COPY, OPERATOR),
    SKIP_IDS(new SkipIdsDecoder(), ONLY_AS_COPY, OPERATOR),
    TAKE_OVER_TIMERS(new TakeOverTimersDecoder(), ONLY_AS_COPY, OPERATOR),
    SET_WORTH_LIMIT(new SetWorthLimitDecoder(), COPIED, OPERATOR, RISK_OFFICER),
    TAKE_OVER_HISTORY(new TakeOverHistoryDecoder(), ONLY_AS_COPY, OPERATOR),

    SET_LOGON(new SetLogonDecoder(), COPIED, OPERATOR),
    SET_STAFF_DEMAND(new SetStaffDemandDecoder(), COPIED, OPERATOR),
    // The handlers of these three take no market data reader but a console.
    SET_FACTOR(new SetFactorDecoder(), COPIED, OPERATOR, Role.MARKET_DATA_READER),
    ADMIT_STAFF(new AdmitStaffDecoder(), COPIED, Role.MARKET_DATA_READER),
    GRANT_PASS(new GrantPassDecoder(), LOCAL, Role.MARKET_DATA_READER),

    SET_LEI(new SetLeiDecoder(), COPIED, OPERATOR),
    SET_REQUIRED_TERMS(new SetRequiredTermsDecoder(), COPIED, OPERATOR),

    SET_LEASE(new SetLeaseDecoder(), COPIED, OPERATOR),
    LIFT_LEASE(new LiftLeaseDecoder(), LOCAL, OPERATOR),

    SET_TWO_PERSON_CONTROL(new SetTwoPersonControlDecoder(), COPIED, OPERATOR),
    DROP_PROPOSAL(new DropProposalDecoder(), LOCAL, OPERATOR, RISK_OFFICER),

    OPEN_VENUE(new OpenVenueDecoder(), LOCAL, OPERATOR),
    END_RESTORE_REVIEW(new EndRestoreReviewDecoder(), LOCAL, OPERATOR),
    // The handlers of these three take them only on shard 0.
    DEFINE_FIX_SESSION(new DefineFixSessionDecoder(), LOCAL, OPERATOR),
    REMOVE_FIX_SESSION(new RemoveFixSessionDecoder(), LOCAL, OPERATOR),
    ADOPT_FIX_SESSION(new AdoptFixSessionDecoder(), LOCAL, Role.GATEWAY);

    private static final int NO_FIELD = -1;
    private static final AdminCommand[] BY_TEMPLATE_ID =
        new AdminCommand[1 + Arrays.stream(values()).mapToInt(AdminCommand::templateId).max().orElseThrow()];

    static
    {
        for (final AdminCommand command : values())
        {
            BY_TEMPLATE_ID[command.templateId] = command;
        }
    }

    private final int templateId;
    private final int blockLength;
    private final Target target;
    private final Set<Role> roles;

    /** A reach, and the offsets of the fields that choose the shard. Every version of the message has those fields. */
    private record Target(Reach reach, int instrumentIdOffset, int assetIdOffset, int requestKeyOffset)
    {
    }

    AdminCommand(final MessageDecoderFlyweight message, final Reach reach, final Role... roles)
    {
        this(message, new Target(reach, NO_FIELD, NO_FIELD, NO_FIELD), roles);
    }

    AdminCommand(final MessageDecoderFlyweight message, final Target target, final Role... roles)
    {
        templateId = message.sbeTemplateId();
        blockLength = message.sbeBlockLength();
        this.target = target;
        this.roles = Set.of(roles);
    }

    private static Target byInstrument(final int instrumentIdOffset, final Reach withoutInstrument)
    {
        return new Target(withoutInstrument, instrumentIdOffset, NO_FIELD, NO_FIELD);
    }

    private static Target byAsset(final int assetIdOffset, final int requestKeyOffset)
    {
        return new Target(BY_ASSET, NO_FIELD, assetIdOffset, requestKeyOffset);
    }

    /** The command of a template id of {@code admin.xml}; null where that is none. */
    public static AdminCommand of(final int templateId)
    {
        return templateId >= 0 && templateId < BY_TEMPLATE_ID.length ? BY_TEMPLATE_ID[templateId] : null;
    }

    public int templateId()
    {
        return templateId;
    }

    /** The bytes of its fixed fields in the newest version. */
    public int blockLength()
    {
        return blockLength;
    }

    public boolean permits(final Role role)
    {
        return roles.contains(role);
    }

    /** The reach of a message of this command, whose fields begin at an offset. */
    public Reach reach(final DirectBuffer message, final int bodyOffset)
    {
        return 0 == instrumentId(message, bodyOffset) ? target.reach : BY_INSTRUMENT;
    }

    /** The instrument that chooses the shard of a message; 0 where none does. */
    public int instrumentId(final DirectBuffer message, final int bodyOffset)
    {
        return NO_FIELD == target.instrumentIdOffset ? 0 :
            message.getInt(bodyOffset + target.instrumentIdOffset, LITTLE_ENDIAN);
    }

    /** The asset of a message that goes {@link Reach#BY_ASSET}; else 0. */
    public int assetId(final DirectBuffer message, final int bodyOffset)
    {
        return NO_FIELD == target.assetIdOffset ? 0 : message.getInt(bodyOffset + target.assetIdOffset, LITTLE_ENDIAN);
    }

    /** The request key of a message that goes {@link Reach#BY_ASSET}; else 0. */
    public long requestKey(final DirectBuffer message, final int bodyOffset)
    {
        return NO_FIELD == target.requestKeyOffset ? 0 :
            message.getLong(bodyOffset + target.requestKeyOffset, LITTLE_ENDIAN);
    }
}
