package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Assets;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OutsideIdSetDecoder;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.venue.SchemaVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/** A naive log of corporate actions and outside ids, made of the public events, to hold the state against. */
final class ActionTally
{
    private final Assets assets;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<Action> actions = new ArrayList<>();
    private final Map<Long, Long> endSeqs = new HashMap<>();
    private final Map<Integer, String> outsideIds = new HashMap<>();
    private boolean isChanged;

    private record Action(long actionId, int assetId, String symbol, String newSymbol, List<Object> rest)
    {
    }

    ActionTally(final Assets assets)
    {
        this.assets = assets;
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        if (CorporateActionBeganDecoder.TEMPLATE_ID == templateId &&
            SchemaVersion.numberIn(buffer, offset) >= SchemaVersion.ACTION_LOG)
        {
            final var event = new CorporateActionBeganDecoder().wrapAndApplyHeader(buffer, offset, header);
            actions.add(new Action(event.actionId(), event.assetId(), event.symbol(), event.newSymbol(),
                List.of(event.eventSeq(), event.timeNs(), event.actionType(), event.newShares(), event.oldShares(),
                event.cashAmount(), event.cashDecimals(), event.cashAssetId())));
        }
        else if (CorporateActionEndedDecoder.TEMPLATE_ID == templateId)
        {
            final var event = new CorporateActionEndedDecoder().wrapAndApplyHeader(buffer, offset, header);
            endSeqs.put(event.actionId(), event.eventSeq());
        }
        else if (OutsideIdSetDecoder.TEMPLATE_ID == templateId)
        {
            final var event = new OutsideIdSetDecoder().wrapAndApplyHeader(buffer, offset, header);
            outsideIds.put(event.assetId(), event.outsideId());
        }
        else if (AssetAddedDecoder.TEMPLATE_ID != templateId)
        {
            return;
        }
        isChanged = true;
    }

    void check()
    {
        if (!isChanged)
        {
            return;
        }
        isChanged = false;
        final ActionLog log = assets.actionLog();
        assertEquals(actions.size(), log.count());
        for (int i = 0; i < actions.size(); i++)
        {
            final SnapshotLoggedActionDecoder row = log.row(i);
            assertEquals(actions.get(i), new Action(row.actionId(), row.assetId(), row.symbol(), row.newSymbol(),
                List.of(row.beginSeq(), row.timeNs(), row.actionType(), row.newShares(), row.oldShares(),
                row.cashAmount(), row.cashDecimals(), row.cashAssetId())));
            assertEquals(endSeqs.getOrDefault(row.actionId(), 0L), row.endSeq());
        }
        for (final int id : assets.ids().all())
        {
            assertEquals(outsideIds.getOrDefault(id, ""), assets.outsideId(id));
            assertEquals(newestFor(id), log.newestFor(id), "what an order in asset " + id + " must know of");
        }
        final List<String> given = outsideIds.values().stream().filter((each) -> !each.isEmpty()).toList();
        assertEquals(given.size(), given.stream().distinct().count(), "no two assets have one outside id");
    }

    private long newestFor(final int assetId)
    {
        return actions.stream().filter((each) -> each.assetId == assetId ||
            !each.newSymbol.isEmpty() && each.symbol.equals(assets.symbols().symbol(assetId)))
            .mapToLong(Action::actionId).max().orElse(0);
    }
}
