# A recording of a measuring system on board a car. docs/reference/datasets/contracts.md explains every key.
# The files' last column has no name and no values; no column here names it, so it is left out.
apiVersion: v3.1.0
kind: DataContract
id: vehicle-recording
name: Vehicle recording
version: 1.1.0
status: active
domain: vehicle tests
description:
  purpose: Test drives, sixty channels ten times a second, with a verdict and extremes after each drive.
  usage: Drop each recording into inbox/vehicle-recording/ as the system wrote it.

schema:
  - name: samples
    logicalType: object
    dataGranularityDescription: One row for each tenth of a second.
    properties:
      - name: time
        physicalName: Время
        businessName: Time
        logicalType: timestamp
        required: true
        logicalTypeOptions:
          format: dd.MM.yyyy HH:mm:ss.SSS
          timezone: false
      - name: speed_kmh
        physicalName: Vпр (км/ч)
        businessName: Vehicle speed
        logicalType: number
        required: true
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'km/h'}]
      - name: wheel_speed_fl_kmh
        physicalName: Vк.пл (км/ч)
        businessName: Wheel speed, front left
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'km/h'}]
      - name: wheel_speed_fr_kmh
        physicalName: Vк.пп (км/ч)
        businessName: Wheel speed, front right
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'km/h'}]
      - name: wheel_speed_rl_kmh
        physicalName: Vк.зл (км/ч)
        businessName: Wheel speed, rear left
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'km/h'}]
      - name: wheel_speed_rr_kmh
        physicalName: Vк.зп (км/ч)
        businessName: Wheel speed, rear right
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'km/h'}]
      - name: gps_speed_kmh
        physicalName: Vспутн (км/ч)
        businessName: Speed by satellite
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties:
          - {property: landfall.unit, value: 'km/h'}
          - {property: landfall.spikes, value: {jump: 20, rows: 11}}
      - name: distance_m
        physicalName: Sпр (м)
        businessName: Distance
        logicalType: number
        physicalType: decimal(9,1)
        logicalTypeOptions: {minimum: 0}
        customProperties: [{property: landfall.unit, value: 'm'}]
      - name: engine_rpm
        physicalName: nдв (об/мин)
        businessName: Engine speed
        logicalType: integer
        required: true
        logicalTypeOptions: {minimum: 0, maximum: 8000}
        customProperties: [{property: landfall.unit, value: 'rpm'}]
      - name: engine_torque_nm
        physicalName: Mдв (Н·м)
        businessName: Engine torque
        logicalType: number
        logicalTypeOptions: {minimum: -200, maximum: 800}
        customProperties: [{property: landfall.unit, value: 'N·m'}]
      - name: engine_power_kw
        physicalName: Nдв (кВт)
        businessName: Engine power
        logicalType: number
        logicalTypeOptions: {minimum: -100, maximum: 500}
        customProperties: [{property: landfall.unit, value: 'kW'}]
      - name: throttle_pct
        physicalName: Дроссель (%)
        businessName: Throttle
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 100}
        customProperties: [{property: landfall.unit, value: '%'}]
      - name: pedal_pct
        physicalName: Педаль (%)
        businessName: Accelerator pedal
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 100}
        customProperties: [{property: landfall.unit, value: '%'}]
      - name: engine_load_pct
        physicalName: Нагрузка (%)
        businessName: Engine load
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 100}
        customProperties: [{property: landfall.unit, value: '%'}]
      - name: turbo_krpm
        physicalName: nтурб (тыс. об/мин)
        businessName: Turbocharger speed
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 300}
        customProperties: [{property: landfall.unit, value: '1000 rpm'}]
      - name: air_flow_kgh
        physicalName: Gвозд (кг/ч)
        businessName: Air flow
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 2000}
        customProperties: [{property: landfall.unit, value: 'kg/h'}]
      - name: fuel_flow_lh
        physicalName: Gтопл (л/ч)
        businessName: Fuel flow
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 150}
        customProperties: [{property: landfall.unit, value: 'l/h'}]
      - name: fuel_used_l
        physicalName: Qтопл (л)
        businessName: Fuel used
        logicalType: number
        physicalType: decimal(8,4)
        logicalTypeOptions: {minimum: 0}
        customProperties: [{property: landfall.unit, value: 'l'}]
      - name: excess_air
        physicalName: Изб. воздуха
        businessName: Excess air ratio
        logicalType: number
        logicalTypeOptions: {minimum: 0.5, maximum: 20}
      - name: injection_angle_deg
        physicalName: Угол впрыска (°)
        businessName: Injection angle
        logicalType: number
        logicalTypeOptions: {minimum: -30, maximum: 60}
        customProperties: [{property: landfall.unit, value: '°'}]
      - name: gear
        physicalName: Передача
        businessName: Gear
        logicalType: integer
        logicalTypeOptions: {minimum: 0, maximum: 6}
      - name: battery_voltage_v
        physicalName: Uакк (В)
        businessName: Battery voltage
        logicalType: number
        physicalType: decimal(4,2)
        logicalTypeOptions: {minimum: 0, maximum: 32}
        customProperties: [{property: landfall.unit, value: 'V'}]
      - name: alternator_current_a
        physicalName: Iген (А)
        businessName: Alternator current
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'A'}]
      - name: coolant_temp_c
        physicalName: Tож (°C)
        businessName: Coolant temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 150}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: oil_temp_c
        physicalName: Tмасла (°C)
        businessName: Oil temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 180}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: gearbox_temp_c
        physicalName: Tкп (°C)
        businessName: Gearbox temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 180}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: intake_temp_c
        physicalName: Tвп (°C)
        businessName: Intake temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 200}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: exhaust_temp_before_c
        physicalName: Tог до кат. (°C)
        businessName: Exhaust temperature before the catalyst
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1200}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: exhaust_temp_after_c
        physicalName: Tог после кат. (°C)
        businessName: Exhaust temperature after the catalyst
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1200}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: fuel_temp_c
        physicalName: Tтопл (°C)
        businessName: Fuel temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 120}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: ambient_temp_c
        physicalName: Tокр (°C)
        businessName: Ambient temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 60}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: cabin_temp_c
        physicalName: Tсалона (°C)
        businessName: Cabin temperature
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 80}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: oil_pressure_bar
        physicalName: Pмасла (бар)
        businessName: Oil pressure
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 12}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: fuel_pressure_bar
        physicalName: Pтопл (бар)
        businessName: Fuel pressure
        logicalType: integer
        logicalTypeOptions: {minimum: 0, maximum: 2500}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: manifold_pressure_kpa
        physicalName: Pвп (кПа)
        businessName: Manifold pressure
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'kPa'}]
      - name: boost_pressure_kpa
        physicalName: Pнаддува (кПа)
        businessName: Boost pressure
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 400}
        customProperties: [{property: landfall.unit, value: 'kPa'}]
      - name: ambient_pressure_kpa
        physicalName: Pатм (кПа)
        businessName: Ambient pressure
        logicalType: number
        logicalTypeOptions: {minimum: 50, maximum: 110}
        customProperties: [{property: landfall.unit, value: 'kPa'}]
      - name: brake_pressure_front_bar
        physicalName: Pторм.пер (бар)
        businessName: Brake pressure, front
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: brake_pressure_rear_bar
        physicalName: Pторм.зад (бар)
        businessName: Brake pressure, rear
        logicalType: number
        logicalTypeOptions: {minimum: 0, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: brake_on
        physicalName: Тормоз
        businessName: Brake switch
        logicalType: integer
        quality: [{metric: invalidValues, arguments: {validValues: [0, 1]}, mustBe: 0}]
      - name: disc_temp_fl_c
        physicalName: Tдиска.пл (°C)
        businessName: Brake disc temperature, front left
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1000}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: disc_temp_fr_c
        physicalName: Tдиска.пп (°C)
        businessName: Brake disc temperature, front right
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1000}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: disc_temp_rl_c
        physicalName: Tдиска.зл (°C)
        businessName: Brake disc temperature, rear left
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1000}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: disc_temp_rr_c
        physicalName: Tдиска.зп (°C)
        businessName: Brake disc temperature, rear right
        logicalType: number
        logicalTypeOptions: {minimum: -60, maximum: 1000}
        customProperties: [{property: landfall.unit, value: '°C'}]
      - name: tyre_pressure_fl_bar
        physicalName: Pшины.пл (бар)
        businessName: Tyre pressure, front left
        logicalType: number
        physicalType: decimal(4,2)
        logicalTypeOptions: {minimum: 0, maximum: 6}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: tyre_pressure_fr_bar
        physicalName: Pшины.пп (бар)
        businessName: Tyre pressure, front right
        logicalType: number
        physicalType: decimal(4,2)
        logicalTypeOptions: {minimum: 0, maximum: 6}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: tyre_pressure_rl_bar
        physicalName: Pшины.зл (бар)
        businessName: Tyre pressure, rear left
        logicalType: number
        physicalType: decimal(4,2)
        logicalTypeOptions: {minimum: 0, maximum: 6}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: tyre_pressure_rr_bar
        physicalName: Pшины.зп (бар)
        businessName: Tyre pressure, rear right
        logicalType: number
        physicalType: decimal(4,2)
        logicalTypeOptions: {minimum: 0, maximum: 6}
        customProperties: [{property: landfall.unit, value: 'bar'}]
      - name: steering_angle_deg
        physicalName: Руль (°)
        businessName: Steering wheel angle
        logicalType: number
        logicalTypeOptions: {minimum: -720, maximum: 720}
        customProperties: [{property: landfall.unit, value: '°'}]
      - name: accel_longitudinal_ms2
        physicalName: Aпрод (м/с2)
        businessName: Acceleration along
        logicalType: number
        logicalTypeOptions: {minimum: -50, maximum: 50}
        customProperties: [{property: landfall.unit, value: 'm/s²'}]
      - name: accel_lateral_ms2
        physicalName: Aпопер (м/с2)
        businessName: Acceleration across
        logicalType: number
        logicalTypeOptions: {minimum: -50, maximum: 50}
        customProperties: [{property: landfall.unit, value: 'm/s²'}]
      - name: accel_vertical_ms2
        physicalName: Aверт (м/с2)
        businessName: Acceleration upwards
        logicalType: number
        logicalTypeOptions: {minimum: -100, maximum: 100}
        customProperties: [{property: landfall.unit, value: 'm/s²'}]
      - name: yaw_rate_dps
        physicalName: Рыскание (°/с)
        businessName: Yaw rate
        logicalType: number
        logicalTypeOptions: {minimum: -180, maximum: 180}
        customProperties: [{property: landfall.unit, value: '°/s'}]
      - name: suspension_fl_mm
        physicalName: Подвеска.пл (мм)
        businessName: Suspension travel, front left
        logicalType: number
        logicalTypeOptions: {minimum: -250, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'mm'}]
      - name: suspension_fr_mm
        physicalName: Подвеска.пп (мм)
        businessName: Suspension travel, front right
        logicalType: number
        logicalTypeOptions: {minimum: -250, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'mm'}]
      - name: suspension_rl_mm
        physicalName: Подвеска.зл (мм)
        businessName: Suspension travel, rear left
        logicalType: number
        logicalTypeOptions: {minimum: -250, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'mm'}]
      - name: suspension_rr_mm
        physicalName: Подвеска.зп (мм)
        businessName: Suspension travel, rear right
        logicalType: number
        logicalTypeOptions: {minimum: -250, maximum: 250}
        customProperties: [{property: landfall.unit, value: 'mm'}]
      - name: latitude_deg
        physicalName: Широта (°)
        businessName: Latitude
        logicalType: number
        physicalType: decimal(9,6)
        logicalTypeOptions: {minimum: -90, maximum: 90}
        customProperties: [{property: landfall.unit, value: '°'}]
      - name: longitude_deg
        physicalName: Долгота (°)
        businessName: Longitude
        logicalType: number
        physicalType: decimal(9,6)
        logicalTypeOptions: {minimum: -180, maximum: 180}
        customProperties: [{property: landfall.unit, value: '°'}]
      - name: altitude_m
        physicalName: Высота (м)
        businessName: Altitude
        logicalType: number
        logicalTypeOptions: {minimum: -500, maximum: 9000}
        customProperties: [{property: landfall.unit, value: 'm'}]
      - name: mode
        physicalName: Режим
        businessName: Driving mode
        logicalType: string
        required: true
        quality:
          - type: library
            metric: invalidValues
            arguments:
              validValues: [стоянка, разгон, движение, торможение]
            mustBe: 0
      # The files don't have the following columns. docs/reference/datasets/formulas.md and docs/reference/datasets/recordings.md explain them.
      - name: deceleration_g
        businessName: Deceleration
        logicalType: number
        customProperties:
          - {property: landfall.unit, value: 'g'}
          - {property: landfall.formula, value: '-[Acceleration along] / 9.80665'}
      - name: disc_temp_max_c
        businessName: Hottest front disc
        logicalType: number
        customProperties:
          - {property: landfall.unit, value: '°C'}
          - {property: landfall.formula, value: 'MAX([Brake disc temperature, front left], [Brake disc temperature, front right])'}
      - name: phase
        businessName: Phase
        logicalType: string
        customProperties:
          - property: landfall.phases
            value:
              seconds: 2
              list:
                - {name: standing, when: '[Wheel speed, rear left] = 0'}
                - {name: braking, when: '[Brake switch] = 1'}
                - {name: driving}

customProperties:
  - property: landfall.limits
    value:
      - {column: deceleration_g, atMost: 0.5, phase: braking}
      - {column: disc_temp_max_c, atMost: 100, seconds: 3} # the sample exceeds it, and fails
  - property: landfall.publish
    value: {files: [xlsx]}
  - property: landfall.csv
    value:
      charset: windows-1251
      delimiter: ;
      skipLines: 2
      decimalSeparator: ','
      nullWords: ['---']
  - property: landfall.report
    value:
      form: recording-summary
      period: recording-overview
      title: {ru: Испытательный заезд}
      labels:
        speed_kmh: {ru: Скорость (км/ч)}
        engine_rpm: {ru: Обороты двигателя (об/мин)}
        engine_torque_nm: {ru: Крутящий момент (Н·м)}
        coolant_temp_c: {ru: Температура антифриза (°C)}
        brake_pressure_front_bar: {ru: Давление в передних тормозах (бар)}
        accel_longitudinal_ms2: {ru: Продольное ускорение (м/с²)}
        gps_speed_kmh: {ru: Скорость по спутникам (км/ч)}
        deceleration_g: {ru: Замедление (g)}
        disc_temp_max_c: {ru: Самый горячий передний диск (°C)}
        phase: {ru: Режим по условиям}
      columns:
        time: time
        phase: phase
        speed: speed_kmh
        height: altitude_m
      options:
        plots: speed_kmh,engine_rpm,coolant_temp_c,brake_pressure_front_bar,deceleration_g,disc_temp_max_c
