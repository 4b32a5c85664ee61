package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The changes to one class of Aeron. Each change names its place, and says how often that place occurs. If the class
 * has it more or less often, {@link #apply} fails, so that no node runs with a rule missing. Changes at the same place
 * run in the order in which they were added.
 */
final class ClassPatch
{
    static final String AERON_VERSION = "1.51.0";

    private final String name;
    private final long crc32;
    private final List<Change> changes = new ArrayList<>();

    private enum Place
    {
        AT_START, BEFORE_CALL, INSTEAD_OF_CALL, AFTER_CALL, AFTER_READ
    }

    /** One change, which is expected to find one place. */
    static final class Change
    {
        private final String method;
        private final Place place;
        private final String target;
        private final Consumer<PatchCode> code;
        private int expectedPlaces = 1;
        private int foundPlaces;

        private Change(final String method, final Place place, final String target, final Consumer<PatchCode> code)
        {
            this.method = method;
            this.place = place;
            this.target = target;
            this.code = code;
        }

        void times(final int places)
        {
            expectedPlaces = places;
        }
    }

    /** For a class by its internal name, and the checksum of the very bytes that the changes were written for. */
    ClassPatch(final String name, final long crc32)
    {
        this.name = name;
        this.crc32 = crc32;
    }

    Change atStart(final String method, final Consumer<PatchCode> code)
    {
        return add(new Change(method, Place.AT_START, "", code));
    }

    /** The code finds the call's arguments on the stack, and must leave such arguments there. */
    Change beforeCall(final String method, final String called, final Consumer<PatchCode> code)
    {
        return add(new Change(method, Place.BEFORE_CALL, called, code));
    }

    /** The code finds the call's arguments on the stack, and must leave a result in their place. */
    Change insteadOfCall(final String method, final String called, final Consumer<PatchCode> code)
    {
        return add(new Change(method, Place.INSTEAD_OF_CALL, called, code));
    }

    /** The code finds the call's result on the stack, and may replace it. */
    Change afterCall(final String method, final String called, final Consumer<PatchCode> code)
    {
        return add(new Change(method, Place.AFTER_CALL, called, code));
    }

    /** The code finds the field's value on the stack, and may replace it. */
    Change afterRead(final String method, final String field, final Consumer<PatchCode> code)
    {
        return add(new Change(method, Place.AFTER_READ, field, code));
    }

    private Change add(final Change change)
    {
        changes.add(change);
        return change;
    }

    /**
     * The bytes of the changed class. Call it once.
     *
     * @throws IllegalStateException if the class is of another version, or a change does not find its place.
     */
    byte[] apply()
    {
        final ClassReader reader = new ClassReader(read());
        final ClassNames names = ClassNames.of(reader);
        final ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassVisitor(Opcodes.ASM9, writer)
        {
            @Override
            public MethodVisitor visitMethod(final int access, final String method, final String type,
                final String signature, final String[] thrown)
            {
                final MethodVisitor original = super.visitMethod(access, method, type, signature, thrown);
                final List<Change> own = changes.stream().filter((change) -> change.method.equals(method)).toList();
                return own.isEmpty() ? original :
                    new ChangedMethod(original, own, new PatchCode(original, names, method + type));
            }
        }, 0);
        changes.forEach(this::checkPlaces);
        return writer.toByteArray();
    }

    private void checkPlaces(final Change change)
    {
        if (change.foundPlaces != change.expectedPlaces)
        {
            throw new IllegalStateException("a change to Aeron does not fit: expected " + change.expectedPlaces +
                " of " + (change.place + " " + change.target).strip() + " in " + name + "." + change.method +
                ", found " + change.foundPlaces);
        }
    }

    private byte[] read()
    {
        try (InputStream in = ClusterMember.class.getResourceAsStream("/" + name + ".class"))
        {
            final byte[] bytes = null == in ? new byte[0] : in.readAllBytes();
            final CRC32 found = new CRC32();
            found.update(bytes);
            if (crc32 != found.getValue())
            {
                throw new IllegalStateException("expected the consensus module of Aeron " + AERON_VERSION +
                    " (" + name + ", CRC-32 " + crc32 + "), found another (CRC-32 " + found.getValue() +
                    "): use that version of aeron-cluster, or check that the change of " +
                    ConsensusModulePatch.class.getName() + " fits this one");
            }
            return bytes;
        }
        catch (final IOException e)
        {
            throw new IllegalStateException("Aeron's consensus module can't be read", e);
        }
    }

    private static final class ChangedMethod extends MethodVisitor
    {
        private final List<Change> changes;
        private final PatchCode code;

        ChangedMethod(final MethodVisitor original, final List<Change> changes, final PatchCode code)
        {
            super(Opcodes.ASM9, original);
            this.changes = changes;
            this.code = code;
        }

        @Override
        public void visitCode()
        {
            super.visitCode();
            insert(Place.AT_START, "");
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            // A constructor goes by the name of its class.
            final String called = "<init>".equals(name) ? owner.substring(owner.lastIndexOf('/') + 1) : name;
            insert(Place.BEFORE_CALL, called);
            if (!insert(Place.INSTEAD_OF_CALL, called))
            {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
            insert(Place.AFTER_CALL, called);
        }

        @Override
        public void visitFieldInsn(final int opcode, final String owner, final String name, final String type)
        {
            super.visitFieldInsn(opcode, owner, name, type);
            if (Opcodes.GETFIELD == opcode)
            {
                insert(Place.AFTER_READ, name);
            }
        }

        private boolean insert(final Place place, final String target)
        {
            boolean isFound = false;
            for (final Change change : changes)
            {
                if (place == change.place && target.equals(change.target))
                {
                    change.code.accept(code);
                    change.foundPlaces++;
                    isFound = true;
                }
            }
            return isFound;
        }
    }
}
