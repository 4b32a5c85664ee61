package io.gavel.engine.funding;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.table.Ints;
import io.gavel.schema.AddDestinationDecoder;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Checks the form of the fields of commands on payments. */
public final class Fields
{
    private Fields()
    {
    }

    /** Whether a field of a command has printable characters without spaces, and at least one. */
    public static boolean isText(final MessageDecoderFlyweight command, final int fieldOffset, final int length)
    {
        return SymbolTable.isText(SymbolTable.PRINTABLE, command.buffer(), command.offset() + fieldOffset, length);
    }

    static boolean isTextOrEmpty(final MessageDecoderFlyweight command, final int fieldOffset, final int length)
    {
        return isText(command, fieldOffset, length) ||
            0 == Ints.first(1, 0, length, (i) -> 0 != command.buffer().getByte(command.offset() + fieldOffset + i))
            .length;
    }

    /** Whether an address and its tag, which follow each other in every command, are well formed. */
    static boolean isDestination(final MessageDecoderFlyweight command, final int addressOffset)
    {
        final int length = AddDestinationDecoder.addressLength();

        return isText(command, addressOffset, length) &&
            isTextOrEmpty(command, addressOffset + length, AddDestinationDecoder.tagLength());
    }

    static boolean isAmount(final long minor)
    {
        return minor > 0 && minor <= Ledger.TOTAL_MAX;
    }

    /** The value of a field that an older version of its command lacks; 0 where it is not given. */
    static int given(final int value)
    {
        return Integer.MIN_VALUE == value ? 0 : value;
    }
}
