package io.landfall.reading.layout;

import io.landfall.contract.dataset.DatasetContract;
import java.util.List;

/** One small table, and its contract in each mode. */
public final class Sales {
    public static final String COLUMNS = """
        {name: day, physicalName: Day, logicalType: date},
        {name: shop, physicalName: Shop, logicalType: string, customProperties: [{property: landfall.presence, value: mandatory}]},
        {name: pieces, physicalName: Pieces, logicalType: integer},
        {name: amount, physicalName: Amount, logicalType: number, physicalType: 'decimal(12,2)'}""";
    public static final DatasetContract ASK = Reading.contract(COLUMNS, "reading: ask");
    public static final DatasetContract RELEASE_1 = Reading.contract(COLUMNS);
    public static final String HEADER = "Day,Shop,Pieces,Amount\n";
    public static final String BODY =
            "2025-03-01,North,3,10.50\n2025-03-02,South,4,20.25\n2025-03-03,North,5,1200.00\n";
    public static final List<String> ROWS =
            List.of("2025-03-01|North|3|10.50", "2025-03-02|South|4|20.25", "2025-03-03|North|5|1200.00");

    private Sales() {}
}
