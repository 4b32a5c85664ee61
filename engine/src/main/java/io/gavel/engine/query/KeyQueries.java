package io.gavel.engine.query;

import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.ApiKeys.ApiKey;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.ApiKeyLookupDecoder;
import io.gavel.schema.ApiKeyQueryDecoder;
import io.gavel.schema.ApiKeyReplyEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;

import java.util.ArrayList;
import java.util.List;

/** Answers one query for API keys. Operators and gateways see all keys, and a trader his own. */
final class KeyQueries
{
    private static final int PAGE_KEYS = ApiKeys.KEYS_PER_PARTICIPANT_MAX;

    private final Participants participants;
    private final Participant asker;
    // One more than a page, where another page follows.
    private final List<ApiKey> found = new ArrayList<>();

    KeyQueries(final Participants participants, final Participant asker)
    {
        this.participants = participants;
        this.asker = asker;
    }

    /** Finds the keys of an ApiKeyQuery or an ApiKeyLookup, or says why not. */
    RejectReason find(final InboundMessage message)
    {
        final ApiKeys keys = participants.apiKeys();
        final boolean seesAll = Role.OPERATOR == asker.role() || Role.GATEWAY == asker.role();
        if (!seesAll && Role.TRADER != asker.role())
        {
            return RejectReason.NOT_PERMITTED;
        }
        if (ApiKeyQueryDecoder.TEMPLATE_ID == message.templateId())
        {
            final String after = message.decode(new ApiKeyQueryDecoder()).afterKeyId();
            found.addAll(seesAll ? keys.after(after, PAGE_KEYS + 1) : keys.of(asker.participantId()));
            found.removeIf((key) -> key.keyId().compareTo(after) <= 0);
            return RejectReason.NONE;
        }
        final ApiKeyLookupDecoder query = message.decode(new ApiKeyLookupDecoder());
        final ApiKeyLookupDecoder.KeysDecoder ids = query.keys();
        if (ids.count() > PAGE_KEYS)
        {
            return RejectReason.TOO_MANY;
        }
        found.addAll(0 == ids.count() ? keys.of(query.participantId()) : List.of());
        ids.forEach((each) -> found.add(keys.get(each.keyId())));
        found.removeIf((key) -> null == key || !seesAll && key.participantId() != asker.participantId());
        found.sort((one, other) -> one.keyId().compareTo(other.keyId()));
        return RejectReason.NONE;
    }

    ApiKeyReplyEncoder page(final ApiKeyReplyEncoder reply)
    {
        final List<ApiKey> page = found.subList(0, Math.min(PAGE_KEYS, found.size()));
        final ApiKeyReplyEncoder.KeysEncoder rows = reply.keysCount(page.size());
        for (final ApiKey key : page)
        {
            final int row = reply.limit();
            rows.next().keyId(key.keyId()).participantId(key.participantId())
                .mayWithdraw((short)(key.mayWithdraw() ? 1 : 0))
                .ownerRole(participants.get(key.participantId()).role());
            reply.buffer().putBytes(row + ApiKeyReplyEncoder.KeysEncoder.kindEncodingOffset(), key.terms());
        }
        return reply.nextKeyId(found.size() > PAGE_KEYS ? page.get(PAGE_KEYS - 1).keyId() : "");
    }
}
