# Each flight is a run with phases and limits. docs/reference/datasets/recordings.md explains them.
apiVersion: v3.1.0
kind: DataContract
id: demo-flights
name: Test flights
version: 1.0.0
status: active

schema:
  - name: rows
    properties:
      - name: time
        physicalName: Time (s)
        businessName: Time
        logicalType: number
        customProperties: [{property: landfall.unit, value: s}]
      - name: airspeed
        physicalName: Airspeed (km/h)
        businessName: Airspeed
        logicalType: number
        customProperties: [{property: landfall.unit, value: km/h}]
      - name: height
        physicalName: Height (m)
        businessName: Height
        logicalType: number
        customProperties: [{property: landfall.unit, value: m}]
      - name: bank
        physicalName: Bank (°)
        businessName: Bank
        logicalType: number
        customProperties: [{property: landfall.unit, value: °}]
      - name: load_factor
        physicalName: Load factor (g)
        businessName: Load factor
        logicalType: number
        customProperties: [{property: landfall.unit, value: g}]
      - name: phase
        businessName: Phase
        logicalType: string
        customProperties:
          - property: landfall.phases
            value:
              seconds: 2
              list:
                - {name: turn, when: '[Bank] > 30'}
                - {name: flight, when: '[Height] > 15'}
                - {name: landing, when: 'AND([Airspeed] > 30; INTEGRAL([Height]) > 1000)'}  # it has flown
                - {name: take-off, when: '[Airspeed] > 30'}
                - {name: taxi}

customProperties:
  - property: landfall.reading
    value: ask
  - property: landfall.series
    value: additions
  - property: landfall.unusual  # flights differ by design
    value: ignore
  - property: landfall.filePattern
    value: ["**.csv"]
  - property: landfall.csv  # these lines are the parameters of the flight
    value: {skipLines: 5}
  - property: landfall.limits
    value:
      - {column: airspeed, atMost: 220}
      - {column: bank, atMost: 60}
      - {column: load_factor, atMost: 2.5, phase: landing}
  - property: landfall.report  # the demo uploads "Flight protocol.docx", which replaces recording-summary
    value:
      form: recording-summary
      period: recording-overview
      outbox: fileName
      columns: {time: time, phase: phase, speed: airspeed, height: height}
