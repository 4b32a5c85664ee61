package io.gavel.trading.fix;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The venue's own tags, for what the three versions of FIX have no common tag for. */
public final class UserTags
{
    public static final int LAST_EXEC_ID = 20001;
    public static final int REJECT_REASON = 20002;
    public static final int CANCEL_REASON = 20003;
    public static final int SELF_TRADE_PREVENTION = 20004;
    public static final int SELF_TRADE_SCOPE = 20005;
    public static final int POST_ONLY_REPRICE = 20006;
    public static final int OCO_STOP_PX = 20007;
    public static final int STOP_LIMIT_PX = 20008;
    public static final int TRAIL_PX = 20009;
    public static final int TRAIL_BPS = 20010;
    public static final int TAKE_PROFIT_PX = 20011;
    public static final int STOP_LOSS_PX = 20012;
    public static final int STOP_LOSS_LIMIT_PX = 20013;
    public static final int MATCH_ID = 20014;
    public static final int GROUP_ID = 20015;
    public static final int CLIENT_CODE = 20016;
    public static final int DECISION_MAKER_CODE = 20017;
    public static final int EXECUTOR_CODE = 20018;
    public static final int ALGORITHMIC = 20019;
    public static final int NOT_RECORDED = 20020;
    public static final int MIFID_REPORTS = 20021;

    static final List<Tag> ALL = List.of(
        new Tag(LAST_EXEC_ID, "LastExecID", "STRING", "A"),
        new Tag(REJECT_REASON, "RejectReason", "STRING", "8|9|r"),
        new Tag(CANCEL_REASON, "CancelReason", "STRING", "8"),
        new Tag(SELF_TRADE_PREVENTION, "SelfTradePrevention", "CHAR", "D|G"),
        new Tag(SELF_TRADE_SCOPE, "SelfTradeScope", "CHAR", "D|G"),
        new Tag(POST_ONLY_REPRICE, "PostOnlyReprice", "BOOLEAN", "D|G"),
        new Tag(OCO_STOP_PX, "OcoStopPx", "PRICE", "D|G|8"),
        new Tag(STOP_LIMIT_PX, "StopLimitPx", "PRICE", "D"),
        new Tag(TRAIL_PX, "TrailPx", "PRICE", "D"),
        new Tag(TRAIL_BPS, "TrailBps", "INT", "D"),
        new Tag(TAKE_PROFIT_PX, "TakeProfitPx", "PRICE", "D"),
        new Tag(STOP_LOSS_PX, "StopLossPx", "PRICE", "D"),
        new Tag(STOP_LOSS_LIMIT_PX, "StopLossLimitPx", "PRICE", "D"),
        new Tag(MATCH_ID, "MatchID", "STRING", "8"),
        new Tag(GROUP_ID, "GroupID", "INT", "h"),
        new Tag(CLIENT_CODE, "ClientCode", "STRING", "D|G|8"),
        new Tag(DECISION_MAKER_CODE, "DecisionMakerCode", "STRING", "D|G|8"),
        new Tag(EXECUTOR_CODE, "ExecutorCode", "STRING", "D|G|8"),
        new Tag(ALGORITHMIC, "Algorithmic", "BOOLEAN", "D|G|8"),
        new Tag(NOT_RECORDED, "NotRecorded", "STRING", "8"),
        new Tag(MIFID_REPORTS, "MifidReports", "BOOLEAN", "A"));

    public static final Map<Integer, String> NAMES =
        ALL.stream().collect(Collectors.toUnmodifiableMap(Tag::number, Tag::name));

    /** A field, and a pattern of the types of message that may have it. */
    record Tag(int number, String name, String type, String msgTypes)
    {
    }

    private UserTags()
    {
    }
}
