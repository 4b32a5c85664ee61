package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.ApiKeys.ApiKey;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.shard.Commands;
import io.gavel.engine.shard.Filling;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.List;

import static io.gavel.schema.RejectReason.*;

/** The commands on API keys: an operator's on those of every trader, a trader's on his own. */
final class KeyCommands
{
    // For so long the holder of an expired key is told that, and not that it is unknown.
    private static final long EXPIRED_KEPT_NS = 7 * 86_400_000_000_000L;
    // More than one, so that expired keys go faster than new ones come.
    private static final int FORGOTTEN_PER_KEY = 2;
    // Their room is more than a sign-up needs.
    private static final int FORGOTTEN_WHEN_TIGHT = 32;

    private final CommandContext context;
    private final Venue venue;
    private final ApiKeys keys;
    private final Admission admission;

    KeyCommands(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
        keys = venue.participants().apiKeys();
        admission = new Admission(venue);
    }

    /** Emits AdminReport and ApiKeyAdded. */
    void onAddApiKey(final AddApiKeyDecoder command)
    {
        final Participant owner = venue.participants().get(command.participantId());
        final ApiKey key = ApiKey.of(command.keyId(), command.participantId(), command.buffer(),
            command.offset() + AddApiKeyDecoder.kindEncodingOffset(), 1 == command.mayWithdraw());
        final RejectReason form =
            checkNew(key, command.buffer(), command.offset() + AddApiKeyDecoder.keyIdEncodingOffset());
        final RejectReason reason = checkAdding(command.participantId(), owner, key, form);
        if (context.answer(0, reason))
        {
            add(key);
        }
    }

    private RejectReason checkAdding(
        final int ownerId, final Participant owner, final ApiKey key, final RejectReason ofForm)
    {
        if (!context.hasRoomFor(Table.REFERENCE_DATA, Table.API_KEY_BYTES) && !isReserved(owner, key))
        {
            return TOO_MANY;
        }
        if (!isOf(ownerId))
        {
            return NOT_PERMITTED;
        }
        if (null == owner)
        {
            return UNKNOWN_PARTICIPANT;
        }
        if (NONE != ofForm)
        {
            return ofForm;
        }
        if (Role.TRADER != owner.role() && (key.mayWithdraw() || !Roles.isOutsideSystem(owner.role())))
        {
            return INVALID_ROLE;
        }
        if (owner.isDisabled())
        {
            return PARTICIPANT_DISABLED;
        }
        // A key would outlast the reset of a stolen password that the restore has brought back.
        if (context.isOfTrader() && context.venue.afterRestore().isClosed())
        {
            return RejectReason.MARKET_KILLED;
        }
        if (hasExpired(key))
        {
            return INVALID_EXPIRE_TIME;
        }
        return hasRoomFor(key) || null != replacedBy(key) ? NONE : TOO_MANY;
    }

    private boolean isReserved(final Participant owner, final ApiKey key)
    {
        return null != owner && (context.reserve.coversStaff(owner.role()) ||
            key.mayWithdraw() && context.reserve.coversExit(keys.of(owner.participantId()).size()));
    }

    /** Why a key's id, which a command has at an offset, or its kind or rights are refused; else NONE. */
    RejectReason checkNew(final ApiKey key, final DirectBuffer command, final int keyIdOffset)
    {
        return !Participants.isName(command, keyIdOffset) ? INVALID_NAME :
            null != keys.get(key.keyId()) ? DUPLICATE_NAME :
            KeyKind.NULL_VAL == CommandContext.known(KeyKind.values(), key.kindRaw()) ||
                KeyRights.NULL_VAL == CommandContext.known(KeyRights.values(), key.rightsRaw()) ?
                INVALID_CREDENTIAL : NONE;
    }

    /** A copy is taken in any case, so that all shards have the same keys. */
    boolean hasExpired(final ApiKey key)
    {
        return !context.isCopy() && key.hasExpired(venue.timeNs());
    }

    /** Emits ApiKeyRevoked for each expired key that it removes, and ApiKeyAdded. */
    void add(final ApiKey key)
    {
        if (forgetsExpired())
        {
            forget(hasRoomFor(key) ? null : replacedBy(key));
            forgetExpired(FORGOTTEN_PER_KEY);
        }
        new Filling(venue).beforeKeys(key.participantId());
        keys.add(key);
        context.events.begin(new ApiKeyAddedEncoder()).participantId(key.participantId()).keyId(key.keyId());
    }

    /** Removes some expired keys from a venue that is filling up, as it may take no new key. Emits ApiKeyRevoked. */
    void makeRoom()
    {
        if (!admission.isRoomy() && venue.behaviour().has(Feature.RECLAIMED_ROOM) && mayTellShards())
        {
            forgetExpired(FORGOTTEN_WHEN_TIGHT);
        }
    }

    private boolean mayTellShards()
    {
        final Shards shards = venue.shards();
        if (0 != shards.ownId)
        {
            return false;
        }
        return !shards.isSharded() ||
            !shards.isAnyJoining() && shards.mayLogCopies(FORGOTTEN_WHEN_TIGHT) && shards.backlog.hasRoomForCustomers();
    }

    private void forgetExpired(final int countMax)
    {
        for (int i = 0; i < countMax; i++)
        {
            forget(keys.firstExpired(venue.timeNs() - EXPIRED_KEPT_NS));
        }
    }

    private boolean hasRoomFor(final ApiKey key)
    {
        return keys.hasRoomFor(key.participantId(), venue.behaviour());
    }

    // The shards' clocks differ, so shard 0 decides, and the others get a revocation.
    private boolean forgetsExpired()
    {
        return venue.behaviour().has(Feature.KEY_ROWS) && !context.isCopy();
    }

    // An expired key of the same owner, or null.
    private ApiKey replacedBy(final ApiKey key)
    {
        final List<ApiKey> own = keys.of(key.participantId());
        own.removeIf((each) -> !hasExpired(each));
        return forgetsExpired() && !own.isEmpty() ? own.get(0) : null;
    }

    private void forget(final ApiKey key)
    {
        if (null != key)
        {
            revoke(key);
            if (venue.shards().isSharded())
            {
                venue.shards().copies.add(Commands.bytes(Commands.begin(new RevokeApiKeyEncoder()).keyId(key.keyId())));
            }
        }
    }

    // Whether the sender may see to the keys of a participant.
    private boolean isOf(final int participantId)
    {
        return context.isCopy() || participantId == context.participantId() ||
            Role.OPERATOR == venue.participants().get(context.participantId()).role();
    }

    /** Emits AdminReport and ApiKeyRevoked. A key of somebody else is as one that is not there. */
    void onRevokeApiKey(final RevokeApiKeyDecoder command)
    {
        final ApiKey key = keys.get(command.keyId());
        if (context.answer(0, null != key && isOf(key.participantId()) ? NONE : ALREADY_SO))
        {
            revoke(key);
        }
    }

    /** Emits ApiKeyRevoked for each key of a participant. */
    void revokeAllOf(final int participantId)
    {
        final List<ApiKey> own = keys.of(participantId);
        for (int place = own.size() - 1; place >= 0; place--)
        {
            revoke(own.get(place));
        }
    }

    private void revoke(final ApiKey key)
    {
        new Filling(venue).beforeKeys(key.participantId());
        keys.remove(key);
        context.events.begin(new ApiKeyRevokedEncoder()).participantId(key.participantId()).keyId(key.keyId());
    }

    /** Emits AdminReport and ApiKeyResealed. A key that is gone, or has another credential by now, is left alone. */
    void onResealApiKey(final ResealApiKeyDecoder command)
    {
        final ApiKey key = keys.get(command.keyId());
        final int length = ResealApiKeyDecoder.replacedLength();
        final int at = ApiKeys.TERMS_LENGTH - length;
        final byte[] replaced = new byte[length];
        command.getReplaced(replaced, 0, length);
        final boolean isAsRead = null != key && Arrays.equals(key.terms(), at, at + length, replaced, 0, length);
        if (context.answer(0, isAsRead ? NONE : ALREADY_SO))
        {
            new Filling(venue).beforeKeys(key.participantId());
            keys.remove(key);
            command.getCredential(key.terms(), at, length);
            keys.add(key);
            context.events.begin(new ApiKeyResealedEncoder()).participantId(key.participantId()).keyId(key.keyId());
        }
    }
}
