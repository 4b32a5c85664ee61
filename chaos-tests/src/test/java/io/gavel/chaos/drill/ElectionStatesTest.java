package io.gavel.chaos.drill;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.catalog.DrillCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import static org.junit.jupiter.api.Assertions.fail;

/** The drill finds nothing in the nodes as they are, and finds the loss that one of their rules prevents. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ElectionStatesTest
{
    private static final String DRILL = "election-states";
    private static final String RULE = "io/gavel/cluster/consensus/StoredTermPatch";
    // A seed does not repeat the nodes' timing, so one round may miss the loss.
    private static final int ROUNDS_MAX = 5;

    @TempDir
    private Path directory;

    @Test
    @Tag("long")
    void shouldLoseNothingWhereverElectionsBreakOff() throws InterruptedException
    {
        Drills.assertPass(DRILL);
    }

    @Test
    @Tag("long")
    void shouldFindALossIfAnOldTailIsExecutedBeforeTheNewTermIsStored() throws Exception
    {
        final Path classes = classesWithoutTheRule();
        final List<String> otherFailures = new ArrayList<>();
        for (int round = 0; round < ROUNDS_MAX; round++)
        {
            final DrillSettings settings = Drills.oneRound(Drills.SEED + round);
            try (DrillRun run = new DrillRun(settings, venue ->
            {
                IntStream.range(0, DrillVenue.NODES).forEach(node -> venue.node(node).classPath(classes));
                return venue.directoryIn(directory);
            }))
            {
                final DrillResult result = run.run(DrillCatalog.named(DRILL).orElseThrow());
                final DrillReport report = new DrillReport(settings.seed(), DRILL, List.of(result), run.audits());
                if (report.violations().count(Violations.Kind.LOST) > 0)
                {
                    return;
                }
                otherFailures.addAll(result.failures());
            }
        }
        fail("expected a loss within " + ROUNDS_MAX + " rounds, found only " + otherFailures);
    }

    /** A copy of the patch whose {@code addTo} returns at once, and so changes nothing. */
    private Path classesWithoutTheRule() throws IOException
    {
        final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(RULE).accept(new ClassVisitor(Opcodes.ASM9, writer)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String signature, final String[] thrown)
            {
                final MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
                if (!"addTo".equals(name))
                {
                    return method;
                }
                method.visitInsn(Opcodes.RETURN);
                method.visitMaxs(0, 0);
                return null;
            }
        }, 0);
        final Path classes = directory.resolve("classes");
        final Path file = classes.resolve(RULE + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, writer.toByteArray());
        return classes;
    }
}
