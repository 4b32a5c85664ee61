package io.gavel.client.query;

import io.gavel.client.ApiKey;
import io.gavel.client.OwnedKey;
import io.gavel.schema.ApiKeyLookupEncoder;
import io.gavel.schema.ApiKeyQueryEncoder;
import io.gavel.schema.ApiKeyReplyDecoder;

import java.util.List;

import static io.gavel.client.transport.Message.message;

/** The questions on API keys. */
public final class KeyQueries
{
    private static final String DESCRIPTION = "the query for the API keys";

    private KeyQueries()
    {
    }

    /** The first keys above an id that the asker may see. */
    public static Query<?, ?, List<ApiKey>> after(final String keyId, final int max)
    {
        // The cursor is an id. The query's own cursor counts the keys, from 1.
        final String[] afterKeyId = {keyId};
        final long[] count = {1};
        return new Query<ApiKeyReplyDecoder, OwnedKey, List<ApiKey>>(DESCRIPTION, 0,
            (id, after) -> message(new ApiKeyQueryEncoder()).correlationId(id).afterKeyId(afterKeyId[0]),
            new ApiKeyReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.keys().forEach((row) -> rows.add(key(row)));
                afterKeyId[0] = reply.nextKeyId();
                count[0] += rows.size();
                return afterKeyId[0].isEmpty() || count[0] > max ? 0 : count[0];
            },
            (rows) -> rows.stream().limit(max).map(OwnedKey::key).toList());
    }

    /** The keys with some ids; without any, those of a participant. */
    public static Query<?, ?, List<OwnedKey>> lookUp(final int participantId, final List<String> keyIds)
    {
        return new Query<ApiKeyReplyDecoder, OwnedKey, List<OwnedKey>>(DESCRIPTION, 0,
            (id, after) ->
            {
                final ApiKeyLookupEncoder query =
                    message(new ApiKeyLookupEncoder()).correlationId(id).participantId(participantId);
                final ApiKeyLookupEncoder.KeysEncoder rows = query.keysCount(keyIds.size());
                keyIds.forEach((keyId) -> rows.next().keyId(keyId));
                return query;
            },
            new ApiKeyReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.keys().forEach((row) -> rows.add(key(row)));
                return 0;
            },
            List::copyOf);
    }

    private static OwnedKey key(final ApiKeyReplyDecoder.KeysDecoder row)
    {
        final byte[] credential = new byte[ApiKey.CREDENTIAL_LENGTH];
        row.getCredential(credential, 0, credential.length);
        return new OwnedKey(new ApiKey(row.keyId(), row.participantId(), WireEnum.KEY_KIND.get(row.kindRaw()),
            WireEnum.KEY_RIGHTS.get(row.rightsRaw()), row.expireTimeNs(), row.addresses(), credential,
            row.mayWithdraw() == 1), WireEnum.ROLE.get(row.ownerRoleRaw()));
    }
}
