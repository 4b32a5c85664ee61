package io.gavel.engine.participant;

import io.gavel.schema.Role;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import static io.gavel.engine.participant.Participants.KEY_LENGTH;
import static io.gavel.engine.participant.Participants.SALT_LENGTH;

/**
 * What commands change of a participant. It is kept packed into one row of bytes.
 *
 * @param credential  has 0 iterations while the first operator's password is the one of the nodes' configuration.
 * @param isOnboarded whether OnboardTrader has added it. Only shard 0 needs to know.
 */
public record Access(
    ParticipantCredential credential, Role role, int ofParticipantId, boolean isDisabled, boolean isOnboarded)
{
    private static final int ITERATIONS = 0;
    private static final int OF_PARTICIPANT = 4;
    private static final int ROLE = 8;
    private static final int DISABLED = 9;
    private static final int ONBOARDED = 10;
    private static final int NAME_BYTES = 11;
    private static final int SALT = 12;
    private static final int SERVER_KEY = SALT + SALT_LENGTH;
    // The stored key follows the name, if there is a password.
    private static final int NAME = SERVER_KEY + KEY_LENGTH;
    private static final Role[] ROLES = Role.values();

    public Access withCredential(final ParticipantCredential next)
    {
        return new Access(next, role, ofParticipantId, isDisabled, isOnboarded);
    }

    public Access withRole(final Role next, final int ofId)
    {
        return new Access(credential, next, ofId, isDisabled, isOnboarded);
    }

    public Access withDisabled(final boolean next)
    {
        return new Access(credential, role, ofParticipantId, next, isOnboarded);
    }

    public Access onboarded()
    {
        return new Access(credential, role, ofParticipantId, isDisabled, true);
    }

    boolean hasPassword()
    {
        return credential.hasPassword();
    }

    byte[] pack()
    {
        final byte[] name = credential.name().getBytes(StandardCharsets.US_ASCII);
        final int keyBytes = hasPassword() ? KEY_LENGTH : 0;
        final UnsafeBuffer row = new UnsafeBuffer(new byte[NAME + name.length + keyBytes]);
        row.putInt(ITERATIONS, credential.iterations());
        row.putInt(OF_PARTICIPANT, ofParticipantId);
        row.putByte(ROLE, (byte)role.ordinal());
        row.putByte(DISABLED, (byte)(isDisabled ? 1 : 0));
        row.putByte(ONBOARDED, (byte)(isOnboarded ? 1 : 0));
        row.putByte(NAME_BYTES, (byte)name.length);
        row.putBytes(SALT, credential.salt());
        row.putBytes(SERVER_KEY, credential.serverKey());
        row.putBytes(NAME, name);
        row.putBytes(NAME + name.length, credential.storedKey(), 0, keyBytes);
        return row.byteArray();
    }

    static Access unpack(final int participantId, final byte[] row)
    {
        final UnsafeBuffer fields = new UnsafeBuffer(row);
        final int storedKey = NAME + row[NAME_BYTES];
        // A range beyond the row's end gives zeros.
        final ParticipantCredential credential = new ParticipantCredential(participantId, name(row),
            fields.getInt(ITERATIONS), Arrays.copyOfRange(row, SALT, SERVER_KEY),
            Arrays.copyOfRange(row, storedKey, storedKey + KEY_LENGTH), Arrays.copyOfRange(row, SERVER_KEY, NAME));
        return new Access(
            credential, ROLES[row[ROLE]], fields.getInt(OF_PARTICIPANT), 0 != row[DISABLED], 0 != row[ONBOARDED]);
    }

    static String name(final byte[] row)
    {
        return new String(row, NAME, row[NAME_BYTES], StandardCharsets.US_ASCII);
    }

    /** Compares a row's name with another, both in lower case. */
    static int compareName(final byte[] row, final String other)
    {
        for (int i = 0; i < Math.min(row[NAME_BYTES], other.length()); i++)
        {
            final int difference = Character.toLowerCase((char)row[NAME + i]) - Character.toLowerCase(other.charAt(i));
            if (0 != difference)
            {
                return difference;
            }
        }
        return row[NAME_BYTES] - other.length();
    }
}
