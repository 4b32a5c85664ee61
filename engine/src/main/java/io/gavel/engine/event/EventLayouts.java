package io.gavel.engine.event;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.OrderDeletedEncoder;
import io.gavel.schema.OrderExecutedEncoder;
import io.gavel.schema.OrderReducedEncoder;
import io.gavel.venue.PartyWords;
import io.gavel.venue.SchemaVersion;

/** How events look in the version that is in force. Each is looked up once after an activation. */
final class EventLayouts
{
    static final int PARTIES_AT = ExecutionReportEncoder.clientCodeEncodingOffset();
    static final int PARTIES_END = PARTIES_AT + PartyWords.LENGTH;

    private static final int SCHEMA_ID = OrderAddedEncoder.SCHEMA_ID;
    private static final int TEMPLATES = 256;

    // The most frequent ones.
    Layout report;
    Layout reportWithParties;
    Layout added;
    Layout executed;
    Layout reduced;
    Layout deleted;

    private final Behaviour behaviour;
    private final Layout[] layouts = new Layout[TEMPLATES];

    /**
     * One kind of event in one version.
     *
     * @param header           the eight bytes that it begins with.
     * @param blockLength      bytes of its fixed fields.
     * @param firstBlockLength the same in the version that added it.
     */
    record Layout(SchemaVersion schema, long header, int blockLength, int firstBlockLength)
    {
    }

    EventLayouts(final Behaviour behaviour)
    {
        this.behaviour = behaviour;
        behaviour.afterSchemaChange(this::lookUpFrequent);
        lookUpFrequent();
    }

    private void lookUpFrequent()
    {
        final Layout whole = get(ExecutionReportEncoder.TEMPLATE_ID, ExecutionReportEncoder.BLOCK_LENGTH);
        reportWithParties = whole;
        // A report without parties ends before them, as long as they are its last fields.
        report = PARTIES_END != whole.blockLength ? whole :
            new Layout(whole.schema, whole.header - PartyWords.LENGTH, PARTIES_AT, whole.firstBlockLength);
        added = get(OrderAddedEncoder.TEMPLATE_ID, OrderAddedEncoder.BLOCK_LENGTH);
        executed = get(OrderExecutedEncoder.TEMPLATE_ID, OrderExecutedEncoder.BLOCK_LENGTH);
        reduced = get(OrderReducedEncoder.TEMPLATE_ID, OrderReducedEncoder.BLOCK_LENGTH);
        deleted = get(OrderDeletedEncoder.TEMPLATE_ID, OrderDeletedEncoder.BLOCK_LENGTH);
    }

    Layout get(final int templateId, final int newestBlockLength)
    {
        final Layout layout = layouts[templateId];
        return null != layout && behaviour.schema() == layout.schema ? layout : lookUp(templateId, newestBlockLength);
    }

    private Layout lookUp(final int templateId, final int newestBlockLength)
    {
        final SchemaVersion schema = behaviour.schema();
        final int blockLength = schema.blockLength(SCHEMA_ID, templateId, newestBlockLength);
        final long header = blockLength | (long)templateId << 16 | (long)SCHEMA_ID << 32 | (long)schema.number() << 48;
        layouts[templateId] = new Layout(
            schema, header, blockLength, SchemaVersion.firstBlockLength(SCHEMA_ID, templateId, blockLength));
        return layouts[templateId];
    }
}
